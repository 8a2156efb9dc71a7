// Mark this directory as the root of a Git checkout, in the form that a worktree uses.
new File(basedir, '.git').text = 'gitdir: elsewhere'
true
