// Follows each recipe of docs/ci.md that makes the plugin available, outside the checkout. A clone of the project then runs
// generate and check with an empty local repository, as CI does.
import com.sun.net.httpserver.HttpServer
import java.nio.file.Files

def checkout = new File(basedir, '../../../..').canonicalFile
def codeBlock = { String text, String language -> text.find(/(?s)```$language\n(.*?)```/) { it[1] } ?: '' }
def pom = codeBlock(new File(checkout, 'docs/quickstart.md').text, 'xml')
def section = new File(checkout, 'docs/ci.md').text.find(/(?s)\n## Make the plugin available.*?\n## /)
def work = Files.createTempDirectory('distribution').toFile()
def jar = new File(work, 'plugin.jar')
jar.bytes = new File(checkout, section.find(/kafka-k3s-maven-plugin\/target\/\S+\.jar/)).bytes

// A repository manager. /snapshots needs credentials, and /libraries has the plugin's dependencies but nothing of this project.
def uploads = [:]
def server = HttpServer.create(new InetSocketAddress('127.0.0.1', 0), 0)
def respond = { exchange, int status, byte[] body = null ->
  exchange.responseHeaders.add('Connection', 'close')
  exchange.sendResponseHeaders(status, body ? body.length : -1)
  exchange.responseBody.withCloseable { if (body) it.write(body) }
}
server.createContext('/snapshots') { exchange ->
  def path = exchange.requestURI.path
  def body = exchange.requestBody.bytes
  if (exchange.requestHeaders.getFirst('Authorization') != 'Basic ' + 'ci:test'.bytes.encodeBase64()) {
    exchange.responseHeaders.add('WWW-Authenticate', 'Basic realm="team"')
    respond(exchange, 401)
  } else if (exchange.requestMethod == 'PUT') {
    uploads[path] = body
    respond(exchange, 201)
  } else {
    respond(exchange, uploads[path] ? 200 : 404, uploads[path])
  }
}
server.createContext('/libraries') { exchange ->
  def path = exchange.requestURI.path - '/libraries'
  def file = new File(localRepositoryPath, path - ~/\.sha1$/)
  if (file.file && !path.contains('/kafkak3s/')) {
    respond(exchange, 200, path.endsWith('.sha1') ? file.bytes.digest('SHA-1').bytes : file.bytes)
  } else {
    respond(exchange, 404)
  }
}
def address = "http://127.0.0.1:${server.address.port}"
def settings = new File(work, 'settings.xml')
settings.text = new File(checkout, 'src/it/settings.xml').text
    .replace('@localRepositoryUrl@', "$address/libraries")
    .replace('<profiles>', '<servers><server><id>team</id><username>ci</username><password>test</password></server></servers><profiles>')

def run = { File directory, File repository, String script ->
  def maven = 'mvn() { command mvn -B -ntp -s "$SETTINGS" "-Dmaven.repo.local=$REPOSITORY" "$@"; }\n'
  def shell = new ProcessBuilder('sh', '-ec', maven + script).directory(directory).redirectErrorStream(true)
  shell.environment().keySet().removeAll { it =~ /^(GIT|CI$|MAVEN_)/ }
  shell.environment().putAll(
      jar: jar.path,
      SETTINGS: settings.path,
      REPOSITORY: repository.path,
      GIT_CONFIG_GLOBAL: '/dev/null',
      GIT_CONFIG_NOSYSTEM: '1',
      MAVEN_OPTS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC',
      PATH: System.getProperty('maven.home') + '/bin:' + System.getenv('PATH'))
  def process = shell.start()
  def output = process.inputStream.text
  println "\$ $script\n$output"
  assert process.waitFor() == 0
  output
}

server.start()
try {
  def recipes = section.replace('https://maven.example.com', address).split('\n### ').drop(1)
  assert recipes.size() == 3
  recipes.eachWithIndex { recipe, index ->
    def project = new File(work, "project $index")
    def empty = new File(work, "repository-$index")
    def repositories = codeBlock(recipe, 'xml')
    assert project.mkdir()
    new File(project, '.gitignore').text = '*.jar\n'
    new File(project, 'kafka.yaml').text = new File(checkout, 'src/it/smallest/kafka.yaml').text
    new File(project, 'pom.xml').text = pom
    run(project, repositories ? new File(work, 'publisher') : empty, 'git init -q\n' + codeBlock(recipe, 'sh'))
    new File(project, 'pom.xml').text = pom.replace('<build>', repositories + '<build>')

    def output = run(project, empty, """
        git add .
        git -c user.name=test -c user.email=test@example.org commit -qm 'Add the plugin'
        git clone -q . '../clone $index'
        cd '../clone $index'
        mvn kafka-k3s:generate kafka-k3s:check""")

    assert output.contains('deploy is up to date with kafka.yaml')
    assert new File(empty, 'io/github/kafkak3s').listFiles().findAll { it.directory }*.name == ['kafka-k3s-maven-plugin']
  }
} finally {
  server.stop(0)
  work.deleteDir()
}
true
