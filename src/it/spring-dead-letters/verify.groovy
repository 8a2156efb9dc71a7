def log = new File(basedir, 'build.log').text
def paste = { String name ->
  def block = (log =~ /(?m)^# $name\nspec:\n((?:  .*\n)+)/)[0][1]
  def file = new File(basedir, name)
  file.text = file.text.replaceFirst(/  users: .*\n/, '') + block
  block
}
// The production user gets no permission of the test, and no ACL for its NewTopic beans.
assert paste('kafka.yaml').readLines()*.trim() as Set == ['topics:', 'amounts: {partitions: 2}', 'amounts-dlt: {partitions: 2}',
    'users:', 'billing:', 'reads: [amounts]', 'writes: [amounts-dlt]', 'groups: [invoicing]'] as Set
assert !paste('kafka-test.yaml').contains('billing')

def maven = new ProcessBuilder(new File(System.getProperty('maven.home'), 'bin/mvn').path, '-B',
    '-s', new File(basedir, '../interpolated-settings.xml').path, "-Dmaven.repo.local=${localRepositoryPath}".toString(), 'kafka-k3s:generate', 'verify')
maven.environment().put('MAVEN_OPTS', '-XX:TieredStopAtLevel=1')
def second = new File(basedir, 'after-paste.log')
assert maven.directory(basedir).redirectErrorStream(true).redirectOutput(second).start().waitFor() == 0: second.text
assert second.text =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*BillingApplicationTests/
true
