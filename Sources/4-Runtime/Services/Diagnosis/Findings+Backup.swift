internal import Units

extension Findings {
  /// Long enough that a weekly backup causes no warning.
  private static let maxBackupAge = TimeSpan.hours(8 * 24)

  /// Reports when the last backup was taken. A cluster that has never had one may be a trial, so only
  /// backups that have stopped cause a warning.
  var backup: Finding? {
    guard let last = facts.lastBackup else { return nil }
    guard last != .epoch else {
      return .good("no backup has been recorded; take one with 'clusterctl snapshot save FILE'")
    }
    let text = "the last backup was taken at \(Instant(seconds: last.seconds).shortText)"
    guard facts.now - last > Findings.maxBackupAge else { return .good(text) }
    return .warning(
      "\(text), \((facts.now.seconds - last.seconds) / 86_400) days ago",
      "check the job that takes your backups, or run 'clusterctl snapshot save FILE'")
  }
}
