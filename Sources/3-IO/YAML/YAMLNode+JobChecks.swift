/// Finds the mistakes in a job's definition that are valid YAML.
extension YAMLNode {
  /// A way in which a plain scalar differs from what its author probably meant.
  enum Surprise: Sendable {
    case joinedLines
    /// A `#` that is directly followed by text has started a comment, as in `echo issue #42`.
    case cutByComment
  }

  var items: [YAMLNode] {
    if case .list(let items) = content { items } else { [] }
  }

  /// Rejects a restriction that a template has left blank, and a command that YAML has altered.
  public func checkJob() throws(YAMLError) {
    let restrictions: [(String, YAMLNode?)] = [
      ("approval", self["approval"]), ("placement", self["placement"]),
      ("placement.required", self["placement"]?["required"]),
    ]
    for (name, node) in restrictions {
      guard let node, case .scalar(let text, let isPlain) = node.content,
        isPlain || name == "placement.required", text.allSatisfy(\.isWhitespace)
      else { continue }
      throw .blank(name, at: node.position)
    }
    for owner in [self] + (self["steps"]?.items ?? []) {
      if let error = owner["command"]?.commandError { throw error }
    }
  }

  private var commandError: YAMLError? {
    guard let surprise else { return nil }
    switch surprise {
    case .joinedLines:
      return YAMLError(
        "YAML joins the lines of this command into one", at: position,
        hint: """
          write 'command: |' to keep the lines, or 'command: >' to join them. If a program has folded a \
          long line, raise its line width
          """)
    case .cutByComment:
      return YAMLError(
        "YAML ends this command before ' #', which starts a comment", at: position,
        hint: "put the command in quotes, or add a space after the # of a comment")
    }
  }
}

extension YAMLError {
  /// The error for an approval or a placement without a value.
  static func blank(_ key: String, at position: YAMLPosition) -> YAMLError {
    let (what, hint) = words(forBlank: key)
    return YAMLError(what, at: position, hint: hint)
  }

  public static func words(forBlank key: String) -> (what: String, hint: String) {
    let effect = key == "approval" ? "without approval" : "on any host"
    return (
      "\(key): the value is blank",
      "give it a value, or remove the key to let the job run \(effect)"
    )
  }
}
