def log = new File(basedir, 'build.log').text
assert log.contains('Tests run: 2, Failures: 0, Errors: 0, Skipped: 0')
assert log =~ /Stopped the brokers\R/

// SmallRye defaults to acks=1, and the application does not set acks. Kafka logs all as -1.
def channel = log.split('ProducerConfig values:').find { it.contains('client.id = kafka-producer-invoices') }
assert channel =~ /(?m)^\s+acks = -1$/ && channel =~ /enable.idempotence = true/
assert !new File(basedir, 'src/main/resources/application.properties').text.contains('acks')

// The first lines of application.properties are the recipe in the manual.
def page = new File(basedir, '../../../../docs/spring-boot.md').text
new File(basedir, 'src/main/resources/application.properties').readLines().takeWhile { it }.each { assert page.contains(it) }
true
