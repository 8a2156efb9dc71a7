def log = new File(basedir, 'build.log').text
assert log.contains('platform/deploy is up to date with platform/kafka.yaml')
assert new groovy.json.JsonSlurper().parse(new File(basedir, 'kafka-team.schema.json')).get('properties').kind['const'] == 'KafkaTeam'
['orders', 'billing'].each {
  assert new File(basedir, "platform/target/kafka-k3s/secrets/prod/bus-user-${it}.yaml").isFile()
}

// Findings point into the team files, and fixes are applied there.
assert log.contains(' billing/kafka-team.yaml:5:73: warning KK6002 ')
assert !new File(basedir, 'orders/kafka-team.yaml').text.contains('kafka-k3s:ignore')

assert log.contains(' billing/kafka-team.yaml:7:23: error KK0019 ')
assert !new File(basedir, 'platform/strict').exists()
