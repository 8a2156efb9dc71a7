def page = new File(basedir, '../../../../docs/repository-tools.md').text
new File(basedir, 'documented.xml').text = (page =~ /(?s)```xml\n(.*?)```/)[0][1]
return true
