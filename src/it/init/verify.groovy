def log = new File(basedir, 'build.log').text
def starter = new File(basedir, 'kafka.yaml').text
assert log.contains('Wrote kafka.yaml and kafka-k3s.schema.json')
assert new File(basedir, '.gitattributes').text.contains('schema.json -diff linguist-generated')
assert starter.startsWith('# yaml-language-server: $schema=kafka-k3s.schema.json\n')
assert starter =~ /(?m)^  clusterId: [A-Za-z0-9_][A-Za-z0-9_-]{21}$/
assert starter =~ /(?m)^  agent: false$/
// The directory name, init, is a valid cluster name.
assert starter =~ /(?m)^  name: init$/
assert new groovy.json.JsonSlurper().parse(new File(basedir, 'kafka-k3s.schema.json'))['$schema'] != null
assert log =~ /Next: run mvn io\.github\.kafkak3s:kafka-k3s-maven-plugin:[^:]+:generate/
assert log.contains('Generated deploy from kafka.yaml: ')
assert log.contains('deploy is up to date with kafka.yaml')
assert log.contains('init needs no Secret, because kafka.yaml does not enable tls')
assert new File(basedir, 'deploy/init/init-statefulset.yaml').isFile()
assert new File(basedir, 'project/deploy/init/init-statefulset.yaml').isFile()
assert log =~ /Run: mvn io\.github\.kafkak3s:kafka-k3s-maven-plugin:[^:]+:generate "-Dkafka-k3s\.file=\.\.\/kafka\.yaml" "-Dkafka-k3s\.outputDirectory=other"/
assert log.contains('kafka.yaml already exists, and init never overwrites a file')
