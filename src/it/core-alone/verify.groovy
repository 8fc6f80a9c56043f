def log = new File(basedir, 'build.log').text
assert log.count('BanDuplicateClasses passed') == 2
assert log.count('BannedDependencies passed') == 2
