/// Translates the user, directories and streams of a service's processes (systemd.exec(5)).
extension ServiceScript {
  /// Each kind of directory that systemd creates, with the specifier of its parent.
  static let directoryKinds = [
    ("Runtime", "%t"), ("State", "%S"), ("Cache", "%C"), ("Logs", "%L"), ("Configuration", "%E"),
  ]

  mutating func readRedirections() throws {
    if let value = unit.value("StandardInput"), value != "null" {
      guard let (kind, path) = value.cut(at: ":"), kind == "file" else {
        throw unit.refusal("StandardInput", "only null and file:PATH are supported")
      }
      redirections.append("<" + (try specifiers.path(path).shellWord))
    }
    let output = unit.value("StandardOutput") ?? "journal"
    let error = unit.value("StandardError") ?? "inherit"
    let first = try target("StandardOutput", output)
    // `inherit` duplicates the previous stream.
    let second =
      error == "inherit" || error == output
      ? first.map { _ in ">&1" } : try target("StandardError", error)
    redirections += [first.map { "1" + $0 }, second.map { "2" + $0 }].compactMap { $0 }
  }

  /// Returns the redirection for a stream, or nil if it goes to the job's log.
  private func target(_ key: String, _ value: String) throws(Unimportable) -> String? {
    if ["journal", "syslog", "kmsg", "inherit"].contains(value.parts("+")[0]) { return nil }
    if value == "null" { return ">/dev/null" }
    guard let (kind, path) = value.cut(at: ":"),
      let sign = ["file": "<>", "append": ">>", "truncate": ">"][kind]
    else { throw unit.refusal(key, "\(value.cited) is not supported; use the journal or a file") }
    return sign + (try specifiers.path(path).shellWord)
  }

  mutating func readUser() throws {
    let named = try unit.value("User").map(specifiers.literal)
    user = named == "0" ? "root" : named ?? owner ?? "root"
    let directories = Self.directoryKinds.map { $0.0 + "Directory" }.filter { unit.peek($0) != nil }
    if unit.peek("DynamicUser").flatMap(UnitValue.boolean) == true {
      throw unit.refusal(
        "DynamicUser",
        """
        a job cannot create a user and could run as root instead; replace this setting with User= and \
        an existing account
        """)
    }
    let group = try unit.value("Group").map(specifiers.literal)
    let others = try unit.list("SupplementaryGroups").flatMap(\.words).map(specifiers.literal)
    // A user's service manager cannot change users or groups.
    let changesGroups =
      owner == nil && (group != nil && group != user || !others.isEmpty)
    var reasons = changesGroups ? [others.isEmpty ? "Group=" : "SupplementaryGroups="] : []
    if owner == nil, user != "root" {
      reasons += directories.map { $0 + "=" }
      if commands.contains(where: \.isPrivileged) {
        reasons.append("the service's privileged commands")
      }
      reasons += ["StandardInput", "StandardOutput", "StandardError"]
        .filter { unit.peek($0)?.contains(":") == true }.map { $0 + "=" }
    }
    if owner != nil, !others.isEmpty {
      throw unit.refusal("SupplementaryGroups", "a user unit cannot change its groups")
    }
    if !reasons.isEmpty {
      switchUser(group: group, others: others)
      guard user != "root" else { return }
      notes.append(
        """
        because of \(reasons.joined(separator: " and ")), the job starts as root and then \
        switches to \(user), so it needs a worker that may run jobs as root
        """)
    } else if let group, group != "root" || user != "root" {
      let mismatch = failure("Group=\(group) is not the primary group of the job's user")
      preparation.append(
        "[ \"$(id -g\(group.number == nil ? "n" : ""))\" = \(group.shellWord) ] || \(mismatch)")
    }
  }

  private mutating func switchUser(group: String?, others: [String]) {
    let name = user.shellWord
    preparation.append(
      "_account=$(getent passwd -- \(name)) || "
        + failure("there is no user '\(user)' on this host"))
    preparation.append(#"_field() { printf '%s\n' "$_account" | cut -d: -f"$1"; }"#)
    preparation.append("_uid=$(_field 3) _gid=$(_field 4)")
    if let group {
      preparation.append("_gid=$(getent group -- \(group.shellWord) | cut -d: -f3)")
      preparation.append(
        "[ -n \"$_gid\" ] || " + failure("there is no group '\(group)' on this host"))
    }
    let members = "$(id -G -- \(name) | sed 's/^[0-9]*//; s/ /,/g')"
    preparation.append("_groups=$_gid\(members)" + others.map { "," + $0.shellWord }.joined())
    userSwitch = #"setpriv --reuid "$_uid" --regid "$_gid" --groups "$_groups""#
  }

  mutating func addDirectories() throws {
    for (kind, parent) in Self.directoryKinds {
      let key = kind + "Directory"
      let names = try unit.list(key).flatMap(UnitValue.words).map {
        try specifiers.literal($0.text)
      }
      guard !names.isEmpty else { continue }
      let mode = unit.value(key + "Mode") ?? "0755"
      guard UnitValue.isMode(mode) else {
        throw unit.refusal(key + "Mode", "expected an octal mode, such as 0755")
      }
      guard let root = try? specifiers.expand(parent) else {
        throw unit.refusal(
          key,
          """
          cannot tell where this directory belongs, because its location in a user's home depends on \
          the systemd version
          """)
      }
      var paths: [String] = []
      for name in names {
        let parts = name.parts("/").filter { !$0.isEmpty }
        guard !parts.isEmpty, !name.hasPrefix("/"), !name.contains(":"),
          !parts.contains("."), !parts.contains("..")
        else { throw unit.refusal(key, "\(name.cited) is not a plain relative path") }
        var path = root
        path.append(.literal("/" + parts.joined(separator: "/")))
        paths.append(path.shellWord)
        // The configuration directory remains owned by root.
        let ownership = userSwitch != nil && kind != "Configuration" ? #""$_uid:$_gid""# : "''"
        preparation.append("_make_directory \(path.shellWord) \(mode) \(ownership)")
      }
      use([.makeDirectory])
      export(kind.uppercased() + "_DIRECTORY", paths.joined(separator: ":"))
      guard kind == "Runtime" else { continue }
      let preserve = unit.value("RuntimeDirectoryPreserve") ?? "no"
      guard let isKept = UnitValue.boolean(preserve) else {
        throw unit.refusal("RuntimeDirectoryPreserve", "only yes and no are supported")
      }
      if !isKept { runtimeDirectories = paths }
    }
  }

  /// - Parameter mayBeMissing: whether a condition may test for the directory or the script may
  ///   create it.
  mutating func readWorkingDirectory(mayBeMissing: Bool) throws {
    let value = unit.value("WorkingDirectory") ?? (owner == nil ? "/" : "~")
    let (name, isOptional) = (String(value.drop { $0 == "-" }), value.hasPrefix("-"))
    if name == "~" {
      if userSwitch == nil {
        directory = ""
      } else {
        directoryChange = (#"cd "$HOME""#, isOptional)
      }
      return
    }
    let path = try specifiers.path(name)
    if let literal = path.literal,
      literal == "/" || !isOptional && !mayBeMissing && userSwitch == nil
    {
      directory = literal
    } else {
      directoryChange = ("cd \(path.shellWord)", isOptional)
    }
  }

  mutating func readPriorities() throws(Unimportable) {
    if let mask = unit.value("UMask") {
      guard UnitValue.isMode(mask) else {
        throw unit.refusal("UMask", "expected an octal mode, such as 0022")
      }
      preparation.append("umask \(mask)")
    }
    if let level = unit.value("Nice") { wrapper += ["nice", "-n", level.shellWord] }
    var disk: [String] = []
    for (flag, key) in [("-c", "IOSchedulingClass"), ("-n", "IOSchedulingPriority")] {
      // `ionice` warns if a priority is given for the idle class.
      if let value = unit.value(key), !disk.contains("idle") { disk += [flag, value.shellWord] }
    }
    if !disk.isEmpty { wrapper += ["ionice", "-t"] + disk }
  }
}
