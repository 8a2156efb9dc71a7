def runs = new File(basedir, 'build.log').text.split(/Scanning for projects/).drop(1)
assert runs.size() == 4
assert runs[0].contains('Kafka 4.3.1 is in the local repository')
// Each module ran its own single-broker cluster, with its own cluster ID and config.
def orders = (runs[0] =~ /orders got (127\.0\.0\.1:\d+) of cluster q3mBf0RzTkSVh7nXw2LdYA with 1 broker and 3 partitions/)
def billing = (runs[0] =~ /billing got (127\.0\.0\.1:\d+) of cluster Zk8vD2wQR1mJc5bYt0XuEg with 1 broker and 5 partitions/)
assert orders.find() && billing.find()
assert orders.group(1) != billing.group(1)
// ACLs are enforced, so a missing permission shows up in the module's own tests.
assert runs[0].count('shop wrote to placed, and to billed: TopicAuthorizationException') == 1
assert runs[0].count('Kafka did not allow user "shop" to:') == 1
assert runs[0].contains('look up the topic "billed"')
// With and without an authorizer, only the topic that never existed is reported as missing.
assert runs[0].findAll(/do not exist:\R  undeclared\R\R/).size() == 2
assert !new File(basedir, 'orders/target/kafka-k3s/local/users').exists()
assert runs[0].contains('instead of 6, with replication factors limited to 1')
assert runs[0].count('Stopped the brokers') == 2
// The PID file is deleted, because other processes may reuse the PIDs.
['orders', 'billing'].each {
  assert new File(basedir, "$it/target/kafka-k3s/local/client.properties").exists()
  assert !new File(basedir, "$it/target/kafka-k3s/local/pods.properties").exists()
}
// The broker ports are closed.
[orders.group(1), billing.group(1)].each {
  def (host, port) = it.split(':')
  try {
    new Socket(host, port as int).close()
    assert false: "$it is still open"
  } catch (ConnectException e) {
    // Expected: the port is closed.
  }
}
assert runs[1].contains('Stopped the brokers of orders, because the module has failed')
assert runs[2].contains('Stopped the brokers of billing, because the build ended without kafka-k3s:stop')
assert runs[3].contains('No brokers are running in this module')
assert runs[3].contains('Skipping start: tests are skipped')
true
