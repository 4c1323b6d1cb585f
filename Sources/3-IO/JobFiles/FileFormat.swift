internal import Messages
package import Units
internal import YAML

/// The syntax of a job file.
package enum FileFormat {
  case json, yaml

  package init?(ofName name: String) {
    let name = name.lowercased()
    guard [".json", ".yaml", ".yml"].contains(where: name.hasSuffix) else { return nil }
    self = name.hasSuffix(".json") ? .json : .yaml
  }

  /// JSON is read as JSON under any name, because libyaml refuses its comments and surrogate pairs.
  package init(of text: Bytes, named name: String) {
    switch FileFormat(ofName: name) {
    case .json?: self = .json
    case .yaml?: self = (try? JSON.validate(JSONComments.strict(text))) == nil ? .yaml : .json
    case nil: self = YAMLNode.looksLikeJSON(text) ? .json : .yaml
    }
  }
}
