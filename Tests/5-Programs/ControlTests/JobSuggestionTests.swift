import Testing

@testable import Control

struct JobSuggestionTests {
  @Test(
    arguments: [
      ("db1-backup-full", ["db1-backup-full-aab59ecd"]),
      ("db1-bakcup-full", ["db1-backup-full-aab59ecd"]),
      ("certbot", ["db1-certbot-renew", "db2-certbot-renew"]), ("Reprot", ["report"]),
      ("vacuum", []),
      ("report", []),
    ] as [(String, [String])])
  func similarNamesAreSuggested(_ word: String, _ expected: [String]) {
    let known = ["db1-backup-full-aab59ecd", "db2-certbot-renew", "db1-certbot-renew", "report"]
    #expect(JobSuggestion.names(like: word, in: known) == expected)
  }
}
