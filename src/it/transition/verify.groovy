def runs = new File(basedir, 'build.log').text.split(/Scanning for projects/).drop(1)
assert runs.size() == 7
[1, 3].each {
  assert runs[it] =~ /\[ERROR\] deploy\/kafka\/kafka-configmap\.yaml:\d+:\d+: error KK9502 cluster-id-change: /
  assert runs[it].contains('-Dkafka-k3s.accept=KK9502')
  assert !runs[it].contains('Generated')
}
assert runs[2].contains('deploy is up to date with kafka.yaml')
assert runs[4].contains('kafka-k3s.accept: "KK2595" is not one of KK2119, KK2121, KK4016, KK9501, ')
assert new File(basedir, 'deploy/kafka/kafka-configmap.yaml').text.contains('u8Zc4kqNQ0mJb1T5yPwHdg')
assert runs[5].contains('Generated deploy from reborn.yaml: ') && runs[5].contains('accepts KK9502 cluster-id-change')
assert runs[6] =~ /\[WARNING\] Manual steps(\s+\[WARNING\] .*)*?\s+\[WARNING\] +\* .*partitions/
assert runs[6].contains('/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka-bootstrap:9092 --alter')
