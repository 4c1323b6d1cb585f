import Masking
import Messages
import Units

extension Passwords {
  /// Hides passwords in text with one `NAME=VALUE` per line.
  static func hiding(inVariables text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      if let label = FormValues.quotedLabel(String(line)) {
        return FormValues.text(of: hiding(inVariables: [label]))
      }
      guard let sign = line.firstIndex(of: "=") else { return hiding(inText: String(line)) }
      let (name, value) = (String(line[..<sign]), String(line[line.index(after: sign)...]))
      return "\(name)=\(hiding(value, named: name))"
    }.joined(separator: "\n")
  }

  func hiding(in text: String) -> String {
    let bytes = Bytes(text.utf8)
    let shown = hiding(in: bytes)
    return shown == bytes ? text : Payload(shown).text ?? ""
  }
}
