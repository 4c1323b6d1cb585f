/// The optional key `edition` of a job. Its only value selects the behaviour that every job has.
public enum Edition {
  public static let only: UInt32 = 2027

  /// Returns nil if the text is the valid value, and otherwise what to do instead.
  public static func problem(with text: String) -> String? {
    if text == String(only) { return nil }
    guard text == "none" else { return "omit it, because it is optional, or use \(only)" }
    return """
      omit it, and set the keys that keep the behaviour that you need, such as stopOnError: false or \
      mayMove: true
      """
  }
}
