<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kafka-k3s" tests="4" failures="1" errors="0" skipped="2" time="0">
<testsuite name="platform/orders/deploy/a b&amp;c/kafka.yaml" tests="2" failures="1" errors="0" skipped="1" time="0">
<testcase classname="KK3501" name="apps StatefulSet kafka/kafka line 14" file="platform/orders/deploy/a b&amp;c/kafka.yaml" line="14" time="0">
<failure message="min.insync.replicas=3 is the replication factor" type="no-write-slack">platform/orders/deploy/a b&amp;c/kafka.yaml:14: min.insync.replicas=3 is the replication factor. What happens: any restart stalls acks=all. What to do: set it to 2.
https://github.com/kafkak3s/kafka-k3s-maven-plugin/blob/main/docs/rules/KK3501-no-write-slack.md</failure>
</testcase>
<testcase classname="KK7004" name="apps StatefulSet kafka/kafka line 14" file="platform/orders/deploy/a b&amp;c/kafka.yaml" line="14" time="0">
<skipped message="warning: &quot;quoted&quot; &lt;b&gt;&amp;amp; \ \u0001\u001b[31m \u0009 100% a,b: é 😀 \u000a:: ]]&gt; \u2028\ufffe."/>
</testcase>
</testsuite>
<testsuite name="platform/orders/kafka.yaml" tests="1" failures="0" errors="0" skipped="1" time="0">
<testcase classname="KK7007" name="kafka.yaml line 1" file="platform/orders/kafka.yaml" line="1" time="0">
<skipped message="info: the whole file. What to do: write more."/>
</testcase>
</testsuite>
<testsuite name="rules without a finding" tests="1" failures="0" errors="0" skipped="0" time="0">
<testcase classname="KK9001" name="mutable-image" time="0"/>
</testsuite>
</testsuites>
