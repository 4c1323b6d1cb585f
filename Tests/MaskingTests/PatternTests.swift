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
    "password: «hunter2»", #"{"apiKey": "«a\"b»", "n": 1}"#, #"{"password":«1234»,"n":1}"#,
    #"{"text":"{\"password\":\"«a\\\"b»\"}"}"#, #"{"text":"password=«hunter2»"}"#,
    #":password => "«abc»""#,
    "tool --password «hunter2» -v", "GITHUB_TOKEN=«ghp_0123456789»",
    "AWS_SECRET_ACCESS_KEY=«a/b+c»",
    "Server=db;Pwd=«hunter2»", #"password="«never closed»"#, "password= user=me", "Password:",
    "PWD=/home/me",
    "CARILLON_TOKEN=18446744073709551615", "Unexpected token: }", "secret: not found",
    "password_length=12",
    "/etc/passwd: Permission denied", #"{"password": {"min": 8}}"#, "token::parse_all",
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
    ("", "empty"), ("a*", "empty"), ("(a", "not closed"), (#"(a)\1"#, "backreferences"),
    ("(a{99}){99}", "1000 parts"),
  ])
  func badRules(rule: String, words: String) {
    #expect(MaskingRules.problem(of: rule)?.contains(words) == true)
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
