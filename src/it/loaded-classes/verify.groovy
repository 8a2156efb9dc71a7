assert new File(basedir, 'secrets.classes').text.contains(' org.bouncycastle.')
def gates = new File(basedir, 'gates.classes').text
assert gates.contains(' io.github.kafkak3s.mojo.LintMojo ')
assert !gates.contains(' org.bouncycastle.')
