internal import Messages
internal import Units

extension Findings {
  /// Checks that a recent backup exists away from the nodes. Each node checks its own backups.
  var backup: Finding? {
    guard let last = facts.lastBackup else { return nil }
    let (destination, age) = (facts.backups.destination, facts.now - last)
    let time = Instant(seconds: last.seconds).shortText
    guard destination.isEmpty else {
      guard age > BackupShelf.maxAge else {
        return .good("the last backup left the nodes at \(time)")
      }
      return .bad(
        "no backup has reached \(destination) " + (last == .epoch ? "yet" : "since \(time)"),
        "run 'clusterctl backup create', which shows the reason")
    }
    // A weekly 'backup save' is enough.
    guard age > .hours(8 * 24) else { return .good("the last backup was saved at \(time)") }
    let remedy = "send them elsewhere with 'clusterctl backup setup --to DIRECTORY|BUCKET'"
    return facts.takesBackups
      ? .advice("all recent backups are on the nodes", remedy)
      : .bad("there is no recent backup, and this node takes none", remedy)
  }
}
