public import Units

/// The cron implementation that a host runs. They differ in the default `PATH` and in the handling
/// of backslashes.
public enum CronFlavor: String, Sendable, CaseIterable {
  case debian
  /// Debian's cron, started with `-P`, so that commands inherit the system's `PATH`.
  case ubuntu
  /// The cron of Red Hat, Fedora, SUSE and Arch.
  case cronie

  /// Detects the flavor from the stock comments in `/etc/crontab`, or from cronie's spool
  /// directories.
  public init?(crontab: Bytes, path: String) {
    let folder = path.parts("/").dropLast().joined(separator: "/")
    let comments = TextLines(Bytes(crontab.prefix(4_096))).lines.map(\.text).filter {
      $0.hasPrefix("#")
    }
    if comments.contains(where: { $0.contains("inherit it from the environment") }) {
      self = .ubuntu
    } else if comments.contains(where: { $0.contains("man 4 crontabs") })
      || folder.hasSuffix("/spool/cron") || folder.hasSuffix("/spool/cron/tabs")
    {
      self = .cronie
    } else {
      return nil
    }
  }

  /// Detects the flavor from `ID` and `ID_LIKE` in os-release(5).
  public init?(osRelease: Bytes) {
    let names = TextLines(osRelease).lines.compactMap { $0.text.cut(at: "=") }
      .filter { $0.0 == "ID" || $0.0 == "ID_LIKE" }
      .flatMap { $0.1.filter { $0 != "\"" && $0 != "'" }.words }
    if names.contains("ubuntu") {
      self = .ubuntu
    } else if names.contains("debian") {
      self = .debian
    } else if names.contains(where: ["rhel", "fedora", "centos", "suse", "arch"].contains) {
      self = .cronie
    } else {
      return nil
    }
  }

  /// The `PATH` of a command whose crontab does not set one.
  var path: String {
    switch self {
    case .debian: "/usr/bin:/bin"
    case .ubuntu: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin"
    case .cronie: "/usr/bin:/bin:/usr/sbin:/sbin"
    }
  }

  var title: String {
    switch self {
    case .debian: "Debian's cron"
    case .ubuntu: "Ubuntu's cron"
    case .cronie: "cronie"
    }
  }

  var others: String {
    Self.allCases.filter { $0 != self }.map(\.rawValue).joined(separator: " or ")
  }
}
