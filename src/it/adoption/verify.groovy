def startMaven = { File output, String... arguments ->
  def builder = new ProcessBuilder([new File(System.getProperty('maven.home'), 'bin/mvn').path, '-B', '-o',
      '-s', new File(basedir, '../interpolated-settings.xml').path, "-Dmaven.repo.local=${localRepositoryPath}".toString(), *arguments])
  builder.environment().put('MAVEN_OPTS', '-XX:TieredStopAtLevel=1')
  builder.directory(basedir).redirectErrorStream(true).redirectOutput(output).start()
}

// In the permissive run the test passes, and failOnDenial fails the build although it ends before stop.
def permissive = new File(basedir, 'build.log').text
assert permissive.contains('Tests run: 1, Failures: 0, Errors: 0')
assert permissive.contains('The check for denied requests has failed. See the warning above. Paste the lines')
assert permissive.contains('acls: [{operations: [create], resource: topic, name: invoices}]')
// Kafka itself logs nothing about a producer that may not write at all.
assert new File(basedir, 'target/kafka-k3s/local/pods/kafka-0/kafka.log').text.contains('Topic:LITERAL:* for request = InitProducerId')

// Paste both fragments. As the report says, each file keeps only its own items.
def fragment = { String file, Map<String, String> kept ->
  def yaml = (permissive =~ /(?m)^# $file\nspec:\n((?:  .*\n)+)/)[0][1]
  yaml.replaceAll(/(\w+): \[(.*)]/) { line, field, items -> "$field: ${items.split(', ').findAll { it == kept[field] }}" }
}
def production = new File(basedir, 'kafka.yaml')
production.text = production.text.replace('  users: {billing: {}}\n', fragment('kafka.yaml', [reads: 'orders', writes: 'invoices', groups: 'billing']))
def forTests = fragment('kafka-test.yaml', [reads: 'invoices', writes: 'orders', groups: 'probe'])
new File(basedir, 'kafka-test.yaml').text = 'spec:\n' + forTests.replaceFirst(/  topics:\n(    .*\n)+/, '')

// The next build is green, and the bundle grants only what the service needs.
def strictLog = new File(basedir, 'strict.log')
assert startMaven(strictLog, 'kafka-k3s:generate', 'test', '-DskipITs').waitFor() == 0: strictLog.text
def strict = strictLog.text
assert strict.contains('Tests run: 1, Failures: 0, Errors: 0')
assert !strict.contains('not allow') && !strict.contains('do not exist')
def bundle = new File(basedir, 'deploy/kafka').listFiles()*.text.join('\n')
assert bundle =~ /topic invoices .*cleanup.policy=compact/
assert bundle.findAll(/(?m)^ +allow billing .*/)*.trim().sort() ==
    ['allow billing read group billing', 'allow billing read topic orders', 'allow billing write topic invoices']

// The last step of the recipe: run, without the grants for tests, reports the requests that no test sends.
def runLog = new File(basedir, 'run.log')
def run = startMaven(runLog, 'kafka-k3s:run', '-Dkafka-k3s.local.productionAccess', '-Dkafka-k3s.local.reset')
def awaitLine = { String text ->
  for (int i = 0; i < 900 && run.alive && !runLog.text.contains(text); i++) {
    sleep(200)
  }
  assert runLog.text.contains(text)
}
def probes = null
try {
  awaitLine('Running until this process is stopped')
  def libraries = ['org/apache/kafka/kafka-clients/4.3.1', 'org/slf4j/slf4j-api/1.7.36'].collect { "$localRepositoryPath/$it/*" }
  probes = new ProcessBuilder(System.getProperty('java.home') + '/bin/java', '-XX:TieredStopAtLevel=1', '-cp', ['target/classes', *libraries].join(':'),
      'shop.Probes', 'target/kafka-k3s/run/users/billing.properties')
      .directory(basedir).redirectErrorStream(true).redirectOutput(new File(basedir, 'probes.log')).start()
  awaitLine('{operations: [describe-configs], resource: cluster}')
  awaitLine('look up the group "probe"')
  awaitLine('A client connects without credentials')
  assert runLog.text.contains('repeat it with "-Dkafka-k3s.local.permissive"')
} finally {
  probes?.destroy()
  run.destroy()
  run.waitFor()
}
true
