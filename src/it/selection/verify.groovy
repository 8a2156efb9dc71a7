def log = new File(basedir, 'build.log').text
assert log.contains('Using only the environment dev of shop.yaml, and leaving out prod')
assert log.contains('check covers only one environment, because pom.xml sets <environment> for all goals')
assert log.contains('lint ignores "-Dkafka-k3s.failOn=error", because pom.xml sets <failOn> to never')
assert log.count('shop.yaml and billing.yaml both describe the cluster bus-dev/bus') == 1
assert log.contains('shop.yaml was not started, because only the execution "shop" names it')
assert log.contains('k8s/shop is out of date with shop.yaml')
assert log.contains('billing.yaml (mvn kafka-k3s:status@billing)')

// A file on the command line selects its execution, including the output directory.
assert new File(basedir, 'k8s/billing/prod').isDirectory()
assert !new File(basedir, 'k8s/shop/prod').exists()
assert !new File(basedir, 'deploy').exists()
assert log.contains('is not a port')
