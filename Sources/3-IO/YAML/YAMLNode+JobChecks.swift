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

  /// Rejects a restriction that a template has left blank, and returns warnings about the commands.
  public func checkJob() throws(YAMLError) -> [YAMLError] {
    let restrictions: [(String, YAMLNode?)] = [
      ("approval", self["approval"]), ("placement", self["placement"]),
      ("placement.required", self["placement"]?["required"]),
    ]
    for (name, node) in restrictions {
      guard let node, case .scalar(let text, isPlain: true) = node.content, text.isEmpty else {
        continue
      }
      let effect = name == "approval" ? "without approval" : "on any host"
      throw YAMLError(
        "\(name): the value is blank", at: node.position,
        hint: "give it a value, or remove the key to let the job run \(effect)")
    }
    let steps: [YAMLNode] = self["steps"]?.items ?? []
    return ([self] + steps).compactMap { $0["command"]?.commandWarning }
  }

  private var commandWarning: YAMLError? {
    guard let surprise else { return nil }
    switch surprise {
    case .joinedLines:
      return YAMLError(
        "YAML joins the lines of this command into one", at: position,
        hint: "write 'command: |' to keep the lines, or 'command: >' to join them")
    case .cutByComment:
      return YAMLError(
        "YAML ends this command before ' #', which starts a comment", at: position,
        hint: "put the command in quotes, or add a space after the # of a comment")
    }
  }
}
