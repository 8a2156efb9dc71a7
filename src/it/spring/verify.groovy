def log = new File(basedir, 'build.log').text
assert log.count('Skipping start: this module has no tests') == 1
assert log.count('Stopped the brokers') == 2
assert log =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*OrdersIT/
assert log =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*BillingIT/
assert !log.contains('Kafka did not allow')
true
