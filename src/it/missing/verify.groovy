def log = ['', 'moved/', 'lib/'].collect { new File(basedir, it + 'build.log') }
    .findAll { it.isFile() }.collect { it.text }.join('\n')
assert log.count('kafka.yaml: error KK0013 unreadable-input: there is no such file in any module') == 1
assert log.contains('help: run mvn kafka-k3s:init to write a starter file')
assert log.contains('there is no such file, but deploy has manifests generated from it')
assert log.contains('No kafka.yaml in .: nothing to check')
assert log.contains('[ERROR] absent.yaml: error KK0013 unreadable-input: ')
assert log.contains('Next: run mvn kafka-k3s:generate')
assert !log.contains('<artifactId>')
// A goal that fails early must not leave a background thread that throws.
assert !log.contains('Exception in thread')
