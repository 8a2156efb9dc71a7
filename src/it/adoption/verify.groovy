def maven = { String logName, int exitCode, String... arguments ->
  def output = new File(basedir, logName)
  def builder = new ProcessBuilder([new File(System.getProperty('maven.home'), 'bin/mvn').path, '-B', '-o',
      '-s', new File(basedir, '../interpolated-settings.xml').path, "-Dmaven.repo.local=${localRepositoryPath}".toString(), *arguments])
  builder.environment().put('MAVEN_OPTS', '-XX:TieredStopAtLevel=1')
  assert builder.directory(basedir).redirectErrorStream(true).redirectOutput(output).start().waitFor() == exitCode: output.text
  output.text
}

// Round 1 guesses no access, and names the option that reveals it.
def first = new File(basedir, 'build.log').text
assert first.contains('Kafka did not allow user "billing"')
assert !first.contains('reads: [') && !first.contains('writes: [')
def option = (first =~ /repeat it with "(\S+)"/)[0][1]

// In round 2 the test passes, and failOnDenial fails the build although it ends before stop.
def second = maven('round-2.log', 1, 'test', option)
assert second.contains('Tests run: 1, Failures: 0, Errors: 0')
assert second.contains('The check for denied requests has failed')
// Kafka itself logs nothing about a producer that may not write at all.
assert new File(basedir, 'target/kafka-k3s/local/pods/kafka-0/kafka.log').text.contains('Topic:LITERAL:* for request = InitProducerId')

// Paste both fragments. As the report says, each file keeps only its own items.
def fragment = { String file, Map<String, String> kept ->
  def yaml = (second =~ /(?m)^# $file\nspec:\n((?:  .*\n)+)/)[0][1]
  yaml.replaceAll(/(\w+): \[(.*)]/) { line, field, items -> "$field: ${items.split(', ').findAll { it == kept[field] }}" }
}
def production = new File(basedir, 'kafka.yaml')
production.text = production.text.replace('  users: {billing: {}}\n', fragment('kafka.yaml', [reads: 'orders', writes: 'invoices', groups: 'billing']))
def forTests = fragment('kafka-test.yaml', [reads: 'invoices', writes: 'orders', groups: 'probe'])
new File(basedir, 'kafka-test.yaml').text = 'spec:\n' + forTests.replaceFirst(/  topics:\n(    .*\n)+/, '')

// Round 3 is green, and the bundle grants only what the service needs.
def third = maven('round-3.log', 0, 'test', 'kafka-k3s:generate', '-DskipITs')
assert third.contains('Tests run: 1, Failures: 0, Errors: 0')
assert !third.contains('not allow') && !third.contains('do not exist')
def bundle = new File(basedir, 'deploy/kafka').listFiles()*.text.join('\n')
assert bundle =~ /topic invoices .*cleanup.policy=compact/
assert bundle.findAll(/(?m)^ +allow billing .*/)*.trim().sort() ==
    ['allow billing read group billing', 'allow billing read topic orders', 'allow billing write topic invoices']
true
