/// The jump host among an inventory's arguments for SSH. No other argument is ever passed on.
struct SSHArguments {
  /// The jump host as `USER@HOST:PORT`, or `none`.
  private(set) var jump: String?
  /// Whether there are options that the import drops, although they do not change the route.
  private(set) var hasOthers = false
  private var operands: [String] = []
  /// The options that lead to another machine or account, by their names in lower case.
  private var route: [String: String] = [:]

  private static let names = ["-J": "proxyjump", "-p": "port", "-l": "user", "-W": "forward"]
  private static let routeOptions =
    ["proxycommand", "hostname", "bindaddress", "bindinterface", "canonicalizehostname"]
    + names.values

  /// Returns nil if the arguments could lead to another machine or account than the import would reach.
  init?(_ text: String, proxyCommand: String? = nil) {
    guard read(text), operands.isEmpty else { return nil }
    jump = route.removeValue(forKey: "proxyjump")
    let command = route.removeValue(forKey: "proxycommand")
    guard route.isEmpty else { return nil }
    guard let command = proxyCommand ?? command, !["", "none"].contains(command) else { return }
    guard jump == nil, read(command), operands.count == 2,
      ["ssh", "/usr/bin/ssh"].contains(operands[0]),
      ["%h:%p", "[%h]:%p"].contains(route.removeValue(forKey: "forward"))
    else { return nil }
    let (user, port) = (route.removeValue(forKey: "user"), route.removeValue(forKey: "port"))
    guard route.isEmpty, user == nil || !operands[1].contains("@") else { return nil }
    jump = (user.map { $0 + "@" } ?? "") + operands[1] + (port.map { ":" + $0 } ?? "")
  }

  /// Returns false if a flag is unknown or incomplete.
  private mutating func read(_ text: String) -> Bool {
    guard var words = Self.words(of: text)?[...] else { return false }
    while let word = words.popFirst() {
      guard word.hasPrefix("-") else {
        operands.append(word)
        continue
      }
      let rest = word.dropFirst().drop { "46AaCqTtvx".contains($0) }
      guard let letter = rest.first else { continue }
      guard var value = rest.count > 1 ? String(rest.dropFirst()) : words.popFirst(),
        var name = Self.names["-\(letter)"] ?? ("io".contains(letter) ? "" : nil)
      else { return false }
      if letter == "o" {
        let option = value.drop(while: \.isWhitespace)
        let key = option.prefix(while: \.isLetter)
        name = key.lowercased()
        value = String(option.dropFirst(key.count).drop { $0.isWhitespace || $0 == "=" })
      }
      // SSH uses the first value of each option.
      if Self.routeOptions.contains(name) {
        route[name] = route[name] ?? value
      } else {
        hasOthers = true
      }
    }
    return true
  }

  /// Splits the text at the spaces outside quotes. Returns nil for an open quote or a backslash.
  private static func words(of text: String) -> [String]? {
    var (words, quote) = ([""], Character?.none)
    for character in text {
      if character == quote || quote == nil && "'\"".contains(character) {
        quote = quote == nil ? character : nil
      } else if quote == nil, character.isWhitespace {
        words.append("")
      } else {
        words[words.count - 1].append(character)
      }
    }
    return quote == nil && !text.contains("\\") ? words.filter { !$0.isEmpty } : nil
  }
}
