import Masking
import Testing
import Units

@Suite struct PatternTests {
  private static let data = String(repeating: "MIIEvQ+/", count: 8)

  /// What stands between « and » is hidden, and nothing else.
  static let cases = [
    "Authorization: Bearer «abc»", "authorization: basic «dTpw» sent",
    "-H 'X: Bearer «eyJhbGci.x-y»' url",
    #"{"Authorization":"Token «abc»","n":1}"#, "the bearer of news", "basic arithmetic",
    "postgres://me:«p@ss:w0rd»@db:5432/app", "redis://:«hunter2»@cache", "https://host:8443/a@b",
    "ssh://git@host:22",
    "PGPASSWORD=«a&b;c,d'e» psql", "GET /?user=me&password=«hunter2»&x=1",
    "db_pass = '«two words»' ok",
    "password: «hunter2»", #"{"apiKey": "«a\"b»", "n": 1}"#, #"got {"password":«1234»,"n":1}"#,
    #"{"text":"{\"password\":\"«a\\\"b»\"}"}"#, #"{"text":"password=«hunter2»"}"#,
    #":password => "«abc»""#,
    "tool --password «hunter2» -v", "GITHUB_TOKEN=«ghp_0123456789»",
    "AWS_SECRET_ACCESS_KEY=«a/b+c»",
    "Server=db;Pwd=«hunter2»", #"password="«never closed»"#, "password= user=me", "Password:",
    "PWD=/home/me",
    "CARILLON_TOKEN=18446744073709551615", "Unexpected token: }", "secret: not found",
    "password_length=12",
    "/etc/passwd: Permission denied", #"{"password": {"min": 8}}"#, "token::parse_all",
    "Access denied for user 'a'@'b' (using password: NO)", "(using password: YES) when connecting",
    "passwd: password updated successfully", "htpasswd: cannot create file",
    "chpasswd: (user ada) pam_chauthtok() failed", "Password: su: Authentication failure",
    "Enter password: ERROR 1045 (28000)", "Enter password: mysqldump: Got error",
    "cannot get token: connection refused", #"secret "db-password": not found"#,
    "the --password option needs a value", "Bearer authentication failed",
    "password: «password»", "password: «swordfish» for ada", "password: «no1» is set",
    "password: «yes.please»", "passwd: «swordfish»", "db_passwd: «swordfish» for ada",
    "wrong password: «swordfish:» try again", "password=«invalid» x", "password: '«wrong»'",
    "+ mysqldump -uroot -p«Winter77» shop", "/usr/bin/mariadb-dump '-p«a b»' -P3306",
    "Command '['mysql', '-h', 'db', '-p«it's»']' returned 1", "mysql -p shop",
    #"sh -c "mysql -p«Winter77»""#, #"mysql -p'«a'\''b»' x"#, "find /var/lib/mysql -print",
    "mysqldump shop | ssh -p2222 vault", #"mysql -p"$DB_PW" -p${pw}"#, "mysql -p«$ecret»",
    "sshpass -p «Winter77» ssh -p 22 a", "sshpass -v -p'«a b»' scp", "sshpass -e ssh -p 22 a",
    "curl -u bob:«Win:ter» https://a/", "curl -H 'A: b; c' -fsSu 'bob:«a b»' x",
    "curl --user=bob:«Winter77»", "curl -u bob https://a:8443/", "curl --user-agent a:bcd",
    #"["curl","-u","bob:«Winter77»"]"#, "docker run -u 1000:1000 -p 80:80 a",
    "docker login -u a -p «Winter77» b", "redis-cli -a «Winter77» save", "mongodump -p --gzip",
    "smbclient //a/b -U bob%«Winter77»", "lftp -u bob,«Winter77» a", "unzip -P «Winter77» a.zip",
    "openssl enc -pass pass:«Winter77» -in a", "mysql\nmkdir -pv a",
    "-----BEGIN EC PRIVATE KEY-----\n«Proc: 4»\n\n«\(data)»\r\n«AQ==»\n-----END EC PRIVATE KEY-----",
    #"{"k":"-----BEGIN PRIVATE KEY-----«\n\#(data)\n»-----END PRIVATE KEY-----\n"}"#,
    "-----BEGIN CERTIFICATE-----\n\(data)\n-----END CERTIFICATE-----",
    "no -----BEGIN PRIVATE KEY-----" + String(repeating: "\n«text»", count: 7) + "\ntext",
  ]

  @Test(arguments: cases) func defaults(marked: String) {
    let sample = Sample(marked)
    #expect(Masker().mask(sample.text) == sample.masked)
    #expect(Masker().mask(sample.text + "\nnext") { 1 } == sample.masked + "\nnext")
    #expect(Masker(usesDefaults: false).mask(sample.text) == sample.text)
  }

  @Test(arguments: [
    (#"\b\d{4}(-\d{4})+\b"#, "é «1234-5678-9012» and 1234"),
    (#"(?<=pin )\d+"#, "pin «4711», bin 4711"),
    ("aba", "x«ababa»x"), ("bcd|abcde", "«abcde» a«bcd»x"), (#"^k\w+$"#, "«key»\r\nmonkey\n«kin»"),
    ("ab?c(?!d)x*", "«acx» abcd"),
  ])
  func rules(rule: String, marked: String) {
    let sample = Sample(marked)
    #expect(MaskingRules.problem(of: rule) == nil)
    #expect(Masker(rules: [rule]).mask(sample.text) { 1 } == sample.masked)
  }

  @Test(arguments: [
    ("", "empty"), ("a*", "empty"), ("(a", "missing ')'"), (#"(a)\1"#, "backreferences"),
    ("(a{99}){99}", "1000 elements"),
  ])
  func badRules(rule: String, words: String) {
    #expect(MaskingRules.problem(of: rule)?.contains(words) == true)
  }

  /// The Python library's tests read this table too.
  static let jsonLines = [
    (#"{"reset_password": 12, "n": 1}"#, #"{"reset_password": "", "n": 1}"#),
    (#"{"password":1234567,"pin":-147110.5}"#, #"{"password":"***","pin":"***"}"#),
    (#"{"password":false,"a_pass":1,"n":2}"#, #"{"password":false,"a_pass":1,"n":2}"#),
    (#"{"text":"Enter password:","n":1}"#, #"{"text":"Enter password:","n":1}"#),
    (#"[{"text":"password='open"}]"#, #"[{"text":"password='***"}]"#),
    (#"{"a":"x\nested","b":"\u4711!"}"#, #"{"a":"x***","b":"***!"}"#),
    (#"{"a":"pin-12","b":[345]}"#, #"{"a":"***","*":["*"]}"#),
    (#"  "password": 123456"#, #"  "password": "***""#),
    (#"{"password": tr0ub:dor}"#, #"{"password": ***}"#),
    (#"[12] pin-"a",b"#, #"[12] ***"#),
  ]

  @Test(arguments: jsonLines) func aLineOfJSONStaysValid(text: String, expected: String) {
    let masker = Masker(secrets: [Bytes("4711".utf8), Bytes("nested".utf8)], rules: [#"pin-\S+"#])
    for size in [1, 1_000] {
      #expect(masker.mask("a\n\(text)\n\(text)") { size } == "a\n\(expected)\n\(expected)")
    }
  }

  @Test func aCommandContinuesAfterABackslash() {
    let sample = Sample("curl -s \\\n  -u bob:«Winter77» a\nid -u bob:x")
    #expect(Masker().mask(sample.text) { 1 } == sample.masked)
  }

  @Test(arguments: [4_090, 8_185, 8_190])
  func longLinesAndValues(offset: Int) {
    let (gap, long) = (String(repeating: " ", count: offset), String(repeating: "7", count: 17_000))
    let sample = Sample("\(gap)«pin-12345» password=«\(long)» «pin-\(long)»\nnext")
    #expect(Masker(rules: [#"pin-\d+"#]).mask(sample.text) { 1_000 } == sample.masked)
  }

  @Test(arguments: ["(a?){300}[bc]", "(unreadable"])
  func lineThatCannotBeCheckedIsHidden(rule: String) {
    var stream = MaskedStream(Masker(rules: [rule]))
    #expect(stream.append(ArraySlice(repeating: 97, count: 100) + [10]) == Bytes("***\n".utf8))
    #expect(stream.uncheckedLines == 1)
  }
}
