import Messages
public import Units

extension Import {
  /// Warns about the variables that cron takes from a file such as /etc/environment. Their values are
  /// not imported, because they may contain passwords, or belong to another host than the jobs.
  public mutating func check(hostVariables bytes: Bytes, path: String) {
    let names = String(decoding: bytes, as: UTF8.self).parts("\n").compactMap { line -> String? in
      guard let (name, value) = line.words.first(where: { $0 != "export" })?.cut(at: "="),
        name.isVariableName, name != "PATH",
        name != "LANG" || value.filter({ $0 != "\"" }) != "C.UTF-8"
      else { return nil }
      return jobs.allSatisfy { $0.job.environment.contains { $0.key == name } } ? nil : name
    }
    guard !names.isEmpty else { return }
    warn(
      """
      unlike cron, jobs do not get the variables in \(path), which sets \
      \(names.joined(separator: ", ")) on this machine; set those that the jobs need in the crontab
      """)
  }
}
