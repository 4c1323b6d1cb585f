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
  private(set) var hosts: [(name: String, labels: [Label], options: [Label])] = []
  /// The affected hosts of each warning.
  private var notes: [String: [String]] = [:]

  var warnings: [String] { notes.map { "\(JobFolder.list($0.value)): \($0.key)" }.sorted() }

  /// - Parameter become: returns a host's default, like `become` and `become_user` in ansible.cfg.
  init(_ text: Bytes, file: String, become: (String) -> String? = { _ in nil }) throws(Problem) {
    let hint = "pass the standard output of 'ansible-inventory --list', without --yaml or --export"
    let tree: JSON
    do { tree = try JSON(parsing: JSONComments.strict(text)) } catch {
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
    for name in Set(direct.keys).union(variables.keys).sorted() {
      var (open, found) = (direct[name] ?? [], Set<String>())
      while let group = open.popLast() {
        if found.insert(group).inserted { open += parents[group] ?? [] }
      }
      for group in found where (Self.groupPrefix + group).utf8.count > Self.maxLabelKeyBytes {
        found.remove(group)
        notes["group '\(group)' is not imported, because its name is too long", default: []].append(
          name)
      }
      let keys = found.subtracting(["all", "ungrouped"]).sorted().map { Self.groupPrefix + $0 }
      do {
        let own = try options(of: name, variables[name] ?? .null, defaultBecome: become(name))
        hosts.append((name, keys.map { Label($0, "true") }, own))
      } catch {
        notes["skipped, because \(error.reason)", default: []].append(name)
      }
    }
  }

  private static func text(_ value: JSON) -> String? {
    switch value {
    case .string(let text), .number(let text): text
    case .bool(let flag): "\(flag)"
    default: value["__ansible_unsafe"]?.text
    }
  }

  private mutating func options(of host: String, _ variables: JSON, defaultBecome: String?)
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
    var become = defaultBecome.map { _ in "" }
    let becomes = try value("become")?.lowercased() ?? "\(defaultBecome != nil)"
    if ["true", "yes", "on", "1", "y", "t"].contains(becomes) {
      guard ["sudo", nil].contains(try value("become_method")?.split(separator: ".").last) else {
        throw Unusable(reason: "ansible_become_method is not sudo")
      }
      become = try value("sudo_user", "become_user") ?? defaultBecome ?? "root"
    }
    let arguments = try [value("ssh_args"), value("ssh_common_args"), value("ssh_extra_args")]
    let jump = try jump(of: host, in: arguments.compactMap(\.self).joined(separator: " "))
    let values = try [
      value("ssh_host", "host"), value("ssh_port", "port"), value("ssh_user", "user"), become, jump,
    ]
    let options = zip(Self.options, values).compactMap { key, value in value.map { Label(key, $0) }
    }
    guard host.first?.isLetter == true || host.first?.isNumber == true else {
      throw Unusable(reason: "its name does not start with a letter or a digit")
    }
    for option in [Label("name", host)] + options {
      let marks = ["user": "@", "become": "@", "jump": "@:[]", "host": ":"][option.key] ?? ""
      guard !option.value.hasPrefix("-"), option.key != "port" || UInt16(option.value) != nil,
        option.value.allSatisfy({
          $0.isASCII && ($0.isLetter || $0.isNumber || "_.-\(marks)".contains($0))
        })
      else { throw Unusable(reason: "the value for '\(option.key)' is not valid") }
    }
    for name in variables.objectMembers?.map(\.key) ?? [] where name.hasPrefix("ansible_") {
      guard name.contains("_pass") || name.contains("private_key") else { continue }
      let advice = "use a key with --secret, and sudo without a password"
      notes["\(name) is not imported: \(advice)", default: []].append(host)
    }
    return options
  }

  /// Finds the jump host among SSH's arguments. Other arguments are never passed on, so a host is
  /// unusable if they could lead to another machine or account.
  private mutating func jump(of host: String, in arguments: String) throws(Unusable) -> String? {
    var words = arguments.split { $0.isWhitespace || "'\"=".contains($0) }[...]
    var (jump, hasOthers) = (Substring?.none, false)
    let unusable = Unusable(
      reason: "the SSH arguments cannot be converted: use 'clusterctl host add'")
    while let word = words.popFirst() {
      switch word.hasPrefix("-o")
        ? word.dropFirst(2).lowercased() : word.hasPrefix("-") ? String(word) : word.lowercased()
      {
      case "", "-C", "-q": break
      case "-J", "proxyjump": jump = jump ?? words.popFirst()
      case "proxycommand":
        let command = words.prefix { !$0.hasPrefix("-o") }
        let rest = command.filter { !["ssh", "-q", "-W", "%h:%p"].contains($0) }
        guard command.contains("-W"), rest.count == 1 else { throw unusable }
        (jump, words) = (jump ?? rest.first, words.dropFirst(command.count))
      case let key where key.hasPrefix("-") || ["hostname", "port", "user"].contains(key):
        throw unusable
      default: hasOthers = true
      }
    }
    if hasOthers {
      notes["SSH options other than a jump host are not imported", default: []].append(host)
    }
    return jump == "none" ? "" : jump.map(String.init)
  }
}
