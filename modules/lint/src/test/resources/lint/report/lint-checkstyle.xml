<?xml version="1.0" encoding="UTF-8"?>
<checkstyle version="10.0">
<file name="platform/orders/deploy/a b&amp;c/kafka.yaml">
<error line="14" column="7" severity="error" message="min.insync.replicas=3 is the replication factor. What happens: any restart stalls acks=all. What to do: set it to 2." source="kafka-k3s.KK3501"/>
<error line="14" column="7" severity="warning" message="&quot;quoted&quot; &lt;b&gt;&amp;amp; \ \u0001\u001b[31m \u0009 100% a,b: é 😀 \u000a:: ]]&gt; \u2028\ufffe." source="kafka-k3s.KK7004"/>
</file>
<file name="platform/orders/kafka.yaml">
<error line="1" column="1" severity="info" message="the whole file. What to do: write more." source="kafka-k3s.KK7007"/>
</file>
</checkstyle>
