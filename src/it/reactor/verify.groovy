def log = new File(basedir, 'build.log').text
assert !log.contains('nothing to generate')
assert log.contains('No kafka.yaml in lib: nothing to check')
// Each module uses the parameters from its own POM, even when the goal is invoked at the root.
[orders: 'deploy', billing: 'manifests'].each { module, directory ->
  assert log.contains("Generated ${module}/${directory} from ${module}/kafka.yaml: ")
  assert log.contains("${module}/${directory} is up to date with ${module}/kafka.yaml")
  assert new File(basedir, "${module}/${directory}/${module}/kustomization.yaml").isFile()
}
assert log.contains('Generated deploy from root.yaml: ')
assert new File(basedir, 'deploy').list().sort() == ['.gitattributes', 'images.txt', 'root']
assert !new File(basedir, 'lib/deploy').exists()
assert log.contains('mvn -f orders kafka-k3s:generate "-Dkafka-k3s.outputDirectory=elsewhere"')
assert !log.contains('not marked as thread-safe') && !log.contains('@threadSafe')
['orders', 'billing'].each {
  assert new File(basedir, "${it}/known.txt").text.contains(" ${it}/")
  assert log.contains("${it}/kafka.yaml: no findings in 11 files; 1 in the baseline. The reports are in ${it}/target/kafka-k3s")
}
assert !new File(basedir, 'known.txt').exists()

// Profiles, properties and pluginManagement apply as if configured in the module.
assert new File(basedir, 'staging/k8s/staging/kustomization.yaml').isFile()
assert new File(basedir, 'staging/.secrets/staging/staging-tls.yaml').isFile()
assert new File(basedir, 'lab/deploy/lab/kustomization.yaml').isFile()

// A module can define several clusters, one per execution. None is skipped or overwritten.
['eu', 'us'].each {
  assert log.contains("Generated regions/k8s/${it} from regions/${it}.yaml: ")
  assert log.contains("regions/k8s/${it} is up to date with regions/${it}.yaml")
}
assert new File(basedir, 'regions/target/kafka-k3s/lint.json').text.contains('eu.yaml')
assert new File(basedir, 'regions/target/kafka-k3s/us/lint.json').text.contains('us.yaml')

// A kafka.yaml that a parent configures for all modules is generated once, in the module that contains it.
assert new File(basedir, 'platform/deploy/platform/kustomization.yaml').isFile()
assert log.contains('Skipping generate: platform/kafka.yaml belongs to platform')
assert log.contains('Skipping check: platform/kafka.yaml belongs to platform')
assert !new File(basedir, 'platform/tests/deploy').exists()
