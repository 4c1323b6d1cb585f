internal import Messages
internal import Units

/// Converts the output of `ansible-inventory --list` to hosts. No message quotes a variable's value,
/// because any of them may contain a password.
struct AnsibleInventory {
  private struct Unusable: Error { var reason: String }

  static let groupPrefix = "group."
  private static let maxLabelKeyBytes = 63
  static let options = ["host", "port", "user", "become", "jump"]

  /// An option with an empty value is one that the inventory turns off.
  typealias Entry = (name: String, labels: [Label], options: [Label])

  private(set) var hosts: [Entry] = []
  /// The names of all hosts, including the skipped ones.
  private(set) var names: Set<String> = []
  /// The labels of the groups of each skipped host.
  private(set) var skipped: [(name: String, groups: [String])] = []
  private var notes = HostNotes()

  var warnings: [String] { notes.lines }

  /// - Parameter flag: returns the option that `--with` gives to a host, like a default in ansible.cfg.
  init(
    _ text: Bytes, file: String, flag: (_ key: String, _ host: String) -> String? = { _, _ in nil }
  ) throws(Problem) {
    let hint = "pass the standard output of 'ansible-inventory --list', without --yaml or --export"
    let tree: JSON
    do { tree = try JSON(parsing: Self.withoutOddValues(JSONComments.strict(text))) } catch {
      throw Problem("\(file), line \(error.line): invalid JSON", hint: hint, status: .data)
    }
    let groups = tree.objectMembers?.filter { $0.key != "_meta" } ?? []
    guard let all = tree["_meta"]?["hostvars"]?.objectMembers,
      groups.allSatisfy({ $0.value["vars"] == nil })
    else { throw Problem("\(file) does not list each host's variables", hint: hint, status: .data) }
    let variables = Dictionary(all.map { ($0.key, $0.value) }) { $1 }
    func groupsListing(_ key: String) -> [String: [String]] {
      groups.reduce(into: [:]) { found, group in
        for name in group.value[key]?.elements?.compactMap(Self.text) ?? [] {
          found[name, default: []].append(group.key)
        }
      }
    }
    let (direct, parents) = (groupsListing("hosts"), groupsListing("children"))
    names = Set(direct.keys).union(variables.keys)
    for name in names.sorted() {
      var (open, found) = (direct[name] ?? [], Set(["all"]))
      while let group = open.popLast() {
        if found.insert(group).inserted { open += parents[group] ?? [] }
      }
      for group in found where (Self.groupPrefix + group).utf8.count > Self.maxLabelKeyBytes {
        found.remove(group)
        notes.add(
          "group '\(LogText.printable(group))' is not imported, because its name is too long",
          about: name)
      }
      let keys = found.subtracting(["ungrouped"]).sorted().map { Self.groupPrefix + $0 }
      do {
        let own = try options(
          of: name, variables[name] ?? .null, defaultUser: flag("user", name),
          defaultBecome: flag("become", name))
        hosts.append((name, keys.map { Label($0, "true") }, own))
      } catch {
        notes.add("skipped, because \(error.reason)", about: name)
        skipped.append((name, keys))
      }
    }
  }

  /// Replaces the values that Python writes but the parser rejects, namely `Infinity`, `NaN` and deeply
  /// nested ones, by empty lists or objects. They then affect a host only if the import needs them.
  private static func withoutOddValues(_ text: Bytes) -> Bytes {
    var (result, rest, depth, isQuoted) = (Bytes(), text[...], 0, false)
    while let byte = rest.first {
      var (length, isOdd) = (1, false)
      switch Unicode.Scalar(byte) {
      case "\"": isQuoted.toggle()
      case "\\": length = 2
      case _ where isQuoted: break
      case "]", "}": depth -= 1
      case "-", "I", "N":
        let word = ["-Infinity", "Infinity", "NaN"].first { rest.starts(with: $0.utf8) }
        (length, isOdd) = (word?.count ?? 1, word != nil)
      default: break
      }
      if depth < JSON.depthLimit / 2 || byte == 10 {
        result += isOdd ? Bytes("[]".utf8)[...] : rest.prefix(length)
      }
      if !isQuoted, "[{".utf8.contains(byte) { depth += 1 }
      rest = rest.dropFirst(length)
    }
    return result
  }

  private static func text(_ value: JSON) -> String? {
    switch value {
    case .string(let text), .number(let text): text
    case .bool(let flag): "\(flag)"
    default: value["__ansible_unsafe"]?.text
    }
  }

  private mutating func options(
    of host: String, _ variables: JSON, defaultUser: String?, defaultBecome: String?
  )
    throws(Unusable) -> [Label]
  {
    /// Reads the first of these variables that is set. They are in Ansible's order of precedence.
    func value(_ names: String...) throws(Unusable) -> String? {
      for name in names.map({ "ansible_" + $0 }) {
        guard let json = variables[name], json != .null else { continue }
        if let text = Self.text(json), !text.contains("{{"), !text.contains("{%") { return text }
        throw Unusable(
          reason: "\(name) is a template, encrypted or not text: give it a plain value")
      }
      return nil
    }
    let connection = try value("connection")?.split(separator: ".").last ?? "ssh"
    guard ["ssh", "smart", "paramiko", "paramiko_ssh", "libssh"].contains(connection) else {
      throw Unusable(reason: "ansible_connection is not SSH")
    }
    let plugin =
      connection.hasPrefix("paramiko") ? "paramiko" : connection == "libssh" ? "libssh" : "ssh"
    let keys = variables.objectMembers?.map(\.key).filter { $0.hasPrefix("ansible_") } ?? []
    // ansible.cfg may choose the plugin that reads these variables.
    if variables["ansible_connection"] == nil,
      let key = keys.first(where: {
        $0.wholeMatch(of: /ansible_(paramiko|libssh)_(host|port|user|proxy_command)/) != nil
      })
    {
      throw Unusable(reason: "\(key) is set without ansible_connection")
    }
    guard [nil, "ssh", "/usr/bin/ssh"].contains(try value("ssh_executable")) else {
      throw Unusable(reason: "ansible_ssh_executable is not ssh")
    }
    var become = defaultBecome.map { _ in "" }
    let becomes = try value("become")?.lowercased() ?? "\(defaultBecome != nil)"
    if ["true", "yes", "on", "1", "y", "t"].contains(becomes) {
      guard ["sudo", nil].contains(try value("become_method")?.split(separator: ".").last) else {
        throw Unusable(reason: "ansible_become_method is not sudo")
      }
      guard [nil, "sudo", "/usr/bin/sudo"].contains(try value("sudo_exe", "become_exe")) else {
        throw Unusable(reason: "ansible_become_exe is not sudo")
      }
      let flags = try value("sudo_flags", "become_flags") ?? ""
      guard flags.allSatisfy("-HSn ".contains), try value("sudo_chdir") == nil else {
        throw Unusable(reason: "ansible_become_flags or ansible_sudo_chdir changes how sudo runs")
      }
      become = try value("sudo_user", "become_user") ?? defaultBecome ?? "root"
    }
    let arguments = try [value("ssh_args"), value("ssh_common_args"), value("ssh_extra_args")]
    let proxy =
      plugin == "ssh" ? nil : try value("\(plugin)_proxy_command", "paramiko_proxy_command")
    guard
      let ssh = SSHArguments(
        arguments.compactMap(\.self).joined(separator: " "), proxyCommand: proxy)
    else {
      throw Unusable(reason: "the SSH arguments cannot be converted: use 'clusterctl host add'")
    }
    let user: String?
    do { user = try value("\(plugin)_user", "ssh_user", "user") } catch {
      guard defaultUser != nil else {
        throw Unusable(reason: error.reason + ", or add --with user=NAME")
      }
      user = nil
    }
    let values = try [
      value("\(plugin)_host", "ssh_host", "host"), value("\(plugin)_port", "ssh_port", "port"),
      user,
      become, ssh.jump == "none" ? "" : ssh.jump,
    ]
    let options = zip(Self.options, values).compactMap { key, value in value.map { Label(key, $0) }
    }
    guard host.first?.isLetter == true || host.first?.isNumber == true else {
      throw Unusable(reason: "its name does not start with a letter or a digit")
    }
    guard host.utf8.count <= 128, RecordID(text: host)?.text != host || host == host.lowercased()
    else {
      throw Unusable(reason: "its name is longer than 128 bytes, or looks like an ID")
    }
    for option in [Label("name", host)] + options {
      let marks = ["user": "@", "become": "@", "jump": "@:[]", "host": ":"][option.key] ?? ""
      guard !option.value.contains(/(^|[@\[])[-.]/),
        option.key != "port" || UInt16(option.value) ?? 0 > 0,
        option.value.utf8.count <= 255,
        option.value.allSatisfy({
          $0.isASCII && ($0.isLetter || $0.isNumber || "_.-\(marks)".contains($0))
        })
      else { throw Unusable(reason: "the value for '\(option.key)' is not valid") }
    }
    for key in keys where key.contains("_pass") || key.contains("private_key") {
      let advice = "use a key with --secret, and sudo without a password"
      notes.add("\(LogText.printable(key)) is not imported: \(advice)", about: host)
    }
    if ssh.hasOthers {
      notes.add("SSH options other than a jump host are not imported", about: host)
    }
    return options
  }
}
