def log = new File(basedir, 'build.log').text
assert log =~ /(?m)^::warning file=manifests\/kafka\.yaml,line=14,col=16,title=KK9001 mutable-image::/
assert log.contains('## When to suppress')
