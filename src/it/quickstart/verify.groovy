// Follows steps 1 to 3 of the quickstart in an empty directory, with the page's own files and commands.
def page = new File(basedir, '../../../../docs/quickstart.md').text
def steps = page.substring(page.indexOf('\n## 1. '), page.indexOf('\n## 4. '))
def project = new File(basedir, 'project')
assert project.mkdir()

// Use the settings of the other test builds, so that this build works offline too.
def mavenWithSettings = 'mvn() { command mvn -s "$SETTINGS" "$@"; }; '

def run = { String command ->
  def shell = new ProcessBuilder('sh', '-c', mavenWithSettings + command).directory(project).redirectErrorStream(true)
  shell.environment().keySet().removeAll { it.startsWith('GIT_') }
  shell.environment().putAll(
      GIT_CONFIG_GLOBAL: '/dev/null',
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_AUTHOR_NAME: 'test',
      GIT_AUTHOR_EMAIL: 'test@example.org',
      GIT_COMMITTER_NAME: 'test',
      GIT_COMMITTER_EMAIL: 'test@example.org',
      XDG_CONFIG_HOME: new File(basedir, 'no-user-config').path,
      // The project is below this repository, which Git must not find before git init.
      GIT_CEILING_DIRECTORIES: basedir.path,
      CI: 'false',
      GITHUB_BASE_REF: '',
      GITHUB_EVENT_PATH: '',
      SETTINGS: new File(basedir, '../interpolated-settings.xml').path,
      MAVEN_OPTS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.repo.local=' + localRepositoryPath,
      PATH: System.getProperty('maven.home') + '/bin:' + System.getenv('PATH'))
  def process = shell.start()
  def output = process.inputStream.text.replaceAll(/\e\[[0-9;]*m/, '')
  println "\$ $command\n$output"
  [command: command, output: output, passed: process.waitFor() == 0]
}

def results = []
def starter
for (block in (steps =~ /(?s)```(\w+)\n(.*?)```/)) {
  def (language, text) = block.drop(1)
  switch (language) {
    case 'xml':
      new File(project, 'pom.xml').text = text
      break
    case 'yaml':
      // Each block replaces the previous one.
      starter = starter ?: new File(project, 'kafka.yaml').text
      new File(project, 'kafka.yaml').text = starter + text
      break
    case 'sh':
      text.eachLine { results << run(it) }
      break
    default:
      // Any other block is an excerpt of the last command's output.
      assert text.readLines().findAll { line -> !results.last().output.readLines().any { it.endsWith(line) } } == []
  }
}

assert results.size() <= 8
def (gates, others) = results.split { it.command.startsWith('mvn verify') }
assert gates*.passed == [false, true]
assert others.findAll { !it.passed }*.command == []
assert new File(project, 'target/kafka-k3s/plan.md').text.contains('greetings')

def firstPlan = results.find { it.command == 'mvn kafka-k3s:generate' }.output
assert ['3 Kafka nodes', 'volume data', 'delete pods', 'cluster-scoped', 'bootstrap: false', 'agent: true'].findAll { !firstPlan.contains(it) } == []
assert !firstPlan.contains('node.jar')
def diff = run('git add kafka.yaml deploy && git diff --cached').output
assert diff.contains('greetings') && diff.length() < 20_000
