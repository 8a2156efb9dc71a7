def log = new File(basedir, 'build.log').text
def deploy = new File(basedir, 'deploy')
def files = deploy.listFiles().collect { it.name }.sort()
assert files == ['.gitattributes', 'images.txt', 'kafka']
def bundle = new File(deploy, 'kafka').listFiles().collect { it.name }.sort()
assert bundle.contains('kustomization.yaml') && bundle.contains('kafka-statefulset.yaml')
int count = bundle.size() + 1
assert log.contains("Generated deploy from kafka.yaml: ${count + 1} written, 0 unchanged, 0 removed")
assert log.contains("Generated deploy from kafka.yaml: 0 written, ${count} unchanged, 0 removed")
assert log.contains('deploy is up to date with kafka.yaml')
assert log.contains('[ERROR] deploy/kafka is not deployed in namespace kafka')
// Ignore Maven's own warnings: about repositories and, in Maven 4, about reattaching the POM when a goal precedes a phase.
def ofMaven = ['Could not transfer', 'already attached, replacing previous instance']
assert log.readLines().findAll { line -> line.contains('[WARNING]') && !ofMaven.any { line.contains(it) } } == []

// The plugin is published on its own, so its POM must not refer to a parent or to an internal module.
def published = []
new File(localRepositoryPath, 'io/github/kafkak3s/kafka-k3s-maven-plugin').traverse(nameFilter: ~/.*\.pom/) { published << it.text }
assert !published.isEmpty()
for (pom in published) {
  assert !pom.contains('<parent>')
  assert pom.findAll(/<artifactId>kafka-k3s-[^<]*/) == ['<artifactId>kafka-k3s-maven-plugin']
}
