// Runs the manual's pre-commit hook in a linked worktree, where Git exports GIT_DIR.
def page = new File(basedir, '../../../../docs/repository-tools.md').text
new File(basedir, 'target/pre-commit').text = (page =~ /(?s)```sh\n(.*?)```/)[0][1]

def shell = new ProcessBuilder('sh', '-ec', '''
  git init -q -b main target/main
  cp -R pom.xml kafka.yaml deploy target/main
  cd target/main
  git config user.name test
  git config user.email test@example.org
  git add -A
  git commit -qm Deploy
  git update-ref refs/remotes/origin/main HEAD
  install ../pre-commit .git/hooks
  git worktree add -q -b topic ../topic
  cd ../topic
  cp ../../one-broker.yaml kafka.yaml
  rm -r deploy
  cp -R ../one-broker deploy
  git commit -qam 'Remove two brokers'
''').directory(basedir).redirectErrorStream(true)
shell.environment().putAll(
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_CONFIG_NOSYSTEM: '1',
    MAVEN_OPTS: '-XX:TieredStopAtLevel=1 -Dmaven.repo.local=' + localRepositoryPath,
    PATH: System.getProperty('maven.home') + '/bin:' + System.getenv('PATH'))
def process = shell.start()
def output = process.inputStream.text
assert process.waitFor() != 0 : output
assert output.contains('error KK9505') : output
