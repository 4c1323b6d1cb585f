/// The checkout from which the tests were built.
public enum Repository {
  /// Returns the absolute path of a file, given its path from the root of the checkout.
  public static func path(_ relative: String) -> String {
    "/\(#filePath.split(separator: "/").dropLast(4).joined(separator: "/"))/\(relative)"
  }
}
