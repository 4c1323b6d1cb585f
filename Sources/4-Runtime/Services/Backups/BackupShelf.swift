internal import Units

/// The backups of one cluster in one place, and the rules for which to take and which to delete. The
/// names contain the time, so the rules need no other record, and hold for a new leader too.
struct BackupShelf: Sendable {
  /// A backup older than this is not recent.
  static let maxAge = TimeSpan.hours(48)
  /// The hourly check then takes a backup at the same hour every day.
  private static let interval = TimeSpan.minutes(23 * 60 + 30)
  private static let upgradeRetention = TimeSpan.hours(30 * 24)
  private static let upgradeSuffix = "-before-upgrade.carillon"

  let prefix: String
  let now: Instant

  init(cluster: String, at now: Instant) { (prefix, self.now) = ("carillon-\(cluster)-", now) }

  /// Returns an unused name that sorts after the backups just taken. Otherwise, a failed upload would
  /// delete an earlier backup of the same second, or the new backup would be deleted as the oldest.
  func name(isBeforeUpgrade: Bool, besides names: [String]) -> String {
    let suffix = isBeforeUpgrade ? Self.upgradeSuffix : ".carillon"
    let soon = stem(now + .minutes(1))
    let newest = sorted(names).first { $0 < soon } ?? ""
    var time = now
    while stem(time) + suffix <= newest || names.contains(stem(time) + suffix) {
      time = time + .seconds(1)
    }
    return stem(time) + suffix
  }

  private func stem(_ time: Instant) -> String {
    prefix + time.description.prefix(19).filter { $0 != ":" } + "Z"
  }

  /// This cluster's backups, newest first. Those from the future come last, because a clock was wrong.
  func sorted(_ names: [String]) -> [String] {
    let own = names.filter { $0.hasPrefix(prefix) && $0.hasSuffix(".carillon") }.sorted(by: >)
    return own.filter(isPast) + own.filter { !isPast($0) }
  }

  private func isPast(_ name: String) -> Bool { name < stem(now + .hours(1)) }

  func hasBackup(among names: [String], within age: TimeSpan) -> Bool {
    sorted(names).first.map { isPast($0) && $0 >= stem(now - age) } == true
  }

  /// A backup from before an upgrade does not count, because it lacks the cluster's keys.
  func isDue(_ names: [String]) -> Bool {
    !hasBackup(among: names.filter { !$0.hasSuffix(Self.upgradeSuffix) }, within: Self.interval)
  }

  /// Returns the backups to delete. The newest one always stays.
  /// - Parameter budget: the number of bytes that the remaining ones may have together.
  func surplus(_ sizes: [String: UInt64], keep: Int, budget: UInt64 = .max) -> [String] {
    let all = sorted(Array(sizes.keys))
    let daily = all.filter { !$0.hasSuffix(Self.upgradeSuffix) }
    let upgrade = all.filter {
      $0.hasSuffix(Self.upgradeSuffix) && $0 >= stem(now - Self.upgradeRetention)
    }
    var (kept, used) = (Set<String>(), UInt64(0))
    for name in all.prefix(1) + upgrade.prefix(1) + daily.prefix(keep) where !kept.contains(name) {
      used += sizes[name] ?? 0
      if kept.isEmpty || used <= budget { kept.insert(name) }
    }
    return all.filter { !kept.contains($0) }
  }
}
