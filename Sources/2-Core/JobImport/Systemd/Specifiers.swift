import Units

/// A word with parts whose values are known only on the host.
struct HostText {
  enum Part {
    case literal(String)
    /// A shell expansion, such as `${HOME}`.
    case expansion(String)
  }

  private(set) var parts: [Part] = []
  /// The literal text after `parts`.
  private var tail = ""

  mutating func append(_ part: Part) {
    if case .literal(let text) = part {
      tail += text
      return
    }
    parts += tail.isEmpty ? [part] : [.literal(tail), part]
    tail = ""
  }

  var literal: String? { parts.isEmpty ? tail : nil }

  var shellWord: String {
    (parts + (tail.isEmpty && !parts.isEmpty ? [] : [.literal(tail)])).map {
      switch $0 {
      case .literal(let text): text.shellWord
      case .expansion(let text): "\"\(text)\""
      }
    }.joined()
  }
}

/// Resolves specifiers such as `%i` (systemd.unit(5)).
struct Specifiers {
  private var values: [Unicode.Scalar: HostText.Part]

  /// - Parameter owner: the user who owns the unit, or nil for a system unit.
  init(_ name: UnitName, owner: String?) {
    let (instance, last) = (name.instance ?? "", name.prefix.parts("-").last ?? "")
    let path = Self.unescaped(name.instance ?? name.prefix)
    let literals: [Unicode.Scalar: String] = [
      "%": "%", "n": name.full, "N": name.stem, "p": name.prefix, "P": Self.unescaped(name.prefix),
      "i": instance, "I": Self.unescaped(instance), "j": last, "J": Self.unescaped(last),
      "f": path == "/" ? path : "/" + path, "u": owner ?? "root", "T": "/tmp", "V": "/var/tmp",
    ]
    values = literals.mapValues { .literal($0) }
    let ofHost: [Unicode.Scalar: String] = [
      "H": "uname -n", "l": "uname -n | cut -d. -f1", "v": "uname -r", "m": "cat /etc/machine-id",
    ]
    for (letter, command) in ofHost { values[letter] = .expansion("$(\(command))") }
    let ofManager: [(Unicode.Scalar, system: String, user: String)] = [
      ("h", "/root", "$HOME"), ("U", "0", "$(id -u)"), ("G", "0", "$(id -g)"),
      ("g", "root", "$(id -gn)"),
      ("t", "/run", "/run/user/$(id -u)"), ("E", "/etc", "$HOME/.config"),
      ("C", "/var/cache", "$HOME/.cache"),
    ]
    for (letter, system, user) in ofManager {
      values[letter] = owner == nil ? .literal(system) : .expansion(user)
    }
    // For user units, these values depend on the systemd version.
    if owner == nil { (values["S"], values["L"]) = (.literal("/var/lib"), .literal("/var/log")) }
  }

  /// Expands a path that must be absolute.
  func path(_ text: String) throws(Unimportable) -> HostText {
    let path = try expand(text)
    guard path.literal?.hasPrefix("/") != false else {
      throw Unimportable("\(text.cited) is not an absolute path")
    }
    return path
  }

  /// - Parameter variables: whether to expand `${NAME}` and `$$` too, as in a command's arguments.
  func expand(_ text: String, variables: Bool = false) throws(Unimportable) -> HostText {
    var (result, rest) = (HostText(), text.unicodeScalars[...])
    while let scalar = rest.popFirst() {
      if scalar == "%", let letter = rest.first, letter.isLetter || letter.isDigit || letter == "%"
      {
        guard let part = values[rest.removeFirst()] else {
          throw Unimportable(
            "the specifier %\(letter) is not supported; write %% for a literal percent sign")
        }
        result.append(part)
        continue
      }
      if variables, scalar == "$", rest.first == "{" {
        let name = rest.dropFirst().prefix { $0.isLetter || $0.isDigit || $0 == "_" }
        if String(name).isVariableName, rest[name.endIndex...].first == "}" {
          result.append(.expansion("${\(String(name))}"))
          rest = rest[name.endIndex...].dropFirst()
          continue
        }
      }
      if variables, scalar == "$", rest.first == "$" { rest.removeFirst() }
      result.append(.literal(String(scalar)))
    }
    return result
  }

  func literal(_ text: String) throws(Unimportable) -> String {
    guard let literal = try expand(text).literal else {
      throw Unimportable(
        """
        the value of \(text.cited) is known only on the host; replace the specifier with its \
        value
        """)
    }
    return literal
  }

  private static func unescaped(_ text: String) -> String {
    var (bytes, rest) = (Bytes(), Bytes(text.parts("-").joined(separator: "/").utf8)[...])
    while let byte = rest.popFirst() {
      bytes += byte == UInt8(ascii: "\\") ? UnitValue.unescape(&rest) : [byte]
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
