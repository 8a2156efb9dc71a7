def blockOf = { String log, String name -> (log =~ /(?m)^# $name\nspec:\n((?:  .*\n)+)/)[0][1] }
def mvn = { String logName, String option ->
  def output = new File(basedir, logName)
  def maven = new ProcessBuilder(new File(System.getProperty('maven.home'), 'bin/mvn').path, '-B',
      '-s', new File(basedir, '../interpolated-settings.xml').path, "-Dmaven.repo.local=${localRepositoryPath}".toString(),
      'kafka-k3s:generate', 'verify', option)
  maven.environment().put('MAVEN_OPTS', '-XX:TieredStopAtLevel=1')
  assert maven.directory(basedir).redirectErrorStream(true).redirectOutput(output).start().waitFor() == 0: output.text
  assert output.text =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*ShouterIT/
  output.text
}
def production = new File(basedir, 'kafka.yaml')
def withoutUsers = production.text.replaceFirst(/  users: .*\n/, '')

// The application stopped at its missing input. The report offers only that topic, although the test has read "out".
def first = new File(basedir, 'build.log').text
def input = blockOf(first, 'kafka.yaml')
assert input =~ /\A  topics:\n    in: .*\n\z/
assert first.contains('repeat the permissive run') && !first.contains('# kafka-test.yaml')
production.text += input

def second = mvn('second-run.log', '-Dkafka-k3s.local.permissive')
production.text = withoutUsers + blockOf(second, 'kafka.yaml').replace('  topics:\n', input)
new File(basedir, 'kafka-test.yaml').text = 'spec:\n' + blockOf(second, 'kafka-test.yaml')

def strict = mvn('production-access.log', '-Dkafka-k3s.local.productionAccess')
assert strict.contains('Adding only the test users') && !strict.contains('Kafka did not allow')

def state = new File(basedir, 'deploy/shop').listFiles()*.readLines().flatten()*.trim()
assert state.findAll { it =~ /^(allow|deny) / } as Set == ['allow shouter read topic in', 'allow shouter write topic out',
    'allow shouter read group upper-case'] as Set
assert state.findAll { it =~ /^topic / }.collect { it.split(' ')[1] } == ['in', 'out']
true
