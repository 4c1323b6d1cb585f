/// Reads the short forms in which users select hosts, in flags, files, forms and filters.
public enum HostSelector {
  /// Combines `texts` into a selector that requires all of them. Several values for one key are
  /// alternatives, because a worker has only one value for each key. A bare name means a host.
  public static func text(_ texts: [String]) -> String {
    var groups: [(key: Substring?, terms: [String])] = []
    for text in texts.flatMap(expandingHosts) {
      guard let (key, value) = label(text) else {
        groups.append((nil, [text]))
        continue
      }
      let term = "\(key) = \"\(value)\""
      if let known = groups.firstIndex(where: { $0.key == key }) {
        groups[known].terms.append(term)
      } else {
        groups.append((key, [term]))
      }
    }
    return groups.map { key, terms in
      let text = terms.joined(separator: " OR ")
      return groups.count > 1 && (key == nil || terms.count > 1) ? "(\(text))" : text
    }.joined(separator: " AND ")
  }

  /// Turns `db1` or `db1,db2` into a selector, and returns any other text unchanged.
  public static func text(ifHosts text: String) -> String {
    expandingHosts(text) == [text] ? text : self.text([text])
  }

  /// Splits `KEY=VALUE`. Returns nil for any other selector.
  private static func label(_ text: String) -> (key: Substring, value: Substring)? {
    // Compiling the regular expression is slow, and the usual labels do not need it.
    let parts = text.split(separator: "=", omittingEmptySubsequences: false)
    let arePlain = parts.allSatisfy { part in
      !part.isEmpty && part.allSatisfy { $0.isASCII && isPartOfName($0) }
    }
    if parts.count == 2, arePlain { return (parts[0], parts[1]) }
    return text.wholeMatch(of: /([\w.\/-]+)=([^\s"'\\(),=]+)/).map { ($0.output.1, $0.output.2) }
  }

  private static func isPartOfName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "._-".contains(character)
  }

  /// Turns `db1` or `db1,db2` into `host=` labels, and returns any other text unchanged.
  private static func expandingHosts(_ text: String) -> [String] {
    let names = text.split(separator: ",", omittingEmptySubsequences: false)
      .map { $0.drop { $0 == " " } }
    let areHosts = names.allSatisfy { !$0.isEmpty && $0.allSatisfy(isPartOfName) }
    return areHosts ? names.map { "host=\($0)" } : [text]
  }
}
