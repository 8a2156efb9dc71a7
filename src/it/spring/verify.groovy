def log = new File(basedir, 'build.log').text
assert log.count('Skipping start: this module has no tests') == 1
assert log.count('Stopped the brokers') == 2
assert log =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*OrdersIT/
assert log =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*BillingIT/
assert !log.contains('Kafka did not allow')

// The run goal applies edits, and keeps credentials, ports and topics across a restart.
def withRun = { String logName, Closure steps ->
  def output = new File(basedir, logName)
  def builder = new ProcessBuilder(new File(System.getProperty('maven.home'), 'bin/mvn').path, '-B', '-o', '-N',
      '-s', new File(basedir, '../interpolated-settings.xml').path, "-Dmaven.repo.local=${localRepositoryPath}".toString(), 'kafka-k3s:run')
  builder.environment().put('MAVEN_OPTS', '-XX:TieredStopAtLevel=1')
  def maven = builder.directory(basedir).redirectErrorStream(true).redirectOutput(output).start()
  def await = { String text ->
    for (int i = 0; !output.text.contains(text); i++) {
      assert maven.alive && i < 1800: "no \"$text\" in:\n$output.text"
      Thread.sleep(100)
    }
  }
  try {
    await('Running until')
    steps(await)
  } finally {
    maven.destroy()
    maven.waitFor()
  }
  output.text
}
def team = new File(basedir, 'billing/kafka-team.yaml')
def client = new File(basedir, 'target/kafka-k3s/run/users/billing.properties')
def firstClient = null
def first = withRun('run-1.log') { await ->
  firstClient = client.text
  team.text = team.text.replace('topics:', 'topics:\n    billing.refunds: {partitons: 2}')
  await('Nothing was applied')
  team.text = team.text.replace('partitons', 'partitions')
  await('Topics and users match')
  def lockOut = new ProcessBuilder(new File(System.getProperty('java.home'), 'bin/java').path, '-XX:TieredStopAtLevel=1',
      '@target/kafka-k3s/run/classpath', 'LockOut.java', 'target/kafka-k3s/run/client.properties', 'billing')
      .directory(basedir).redirectErrorStream(true).start()
  def lockOutLog = lockOut.text
  assert lockOut.waitFor() == 0: lockOutLog
}
assert first.contains('+ topic billing.refunds')
assert !first.contains('restart this goal')
def second = withRun('run-2.log') { assert client.text == firstClient }
assert second.contains('Reusing the disks') && !second.contains('create topic')
// A manual deny rule causes a warning, and the disks are kept.
assert second =~ /WARNING.*Kafka does not match kafka.yaml/ && second.contains('has deny rules that are not declared') && !second.contains('Starting with empty disks')
true
