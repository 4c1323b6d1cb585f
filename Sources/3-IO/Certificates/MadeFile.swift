import Files
import Units

/// Reads files that `cert init` created. In the pki directory, a damaged file can be recreated
/// instead of being copied from elsewhere.
enum MadeFile {
  /// Returns the certificates or keys in the file, or an empty list if the file is missing.
  ///
  /// - Parameter parse: receives the file's content, and its name for error messages.
  /// - Parameter command: the command that creates the file if it is missing.
  static func read<Part>(
    _ path: String, _ parse: (Bytes, String) throws(CertificateProblem) -> [Part],
    madeBy command: String
  ) throws(CertificateProblem) -> [Part] {
    guard Files.exists(path) else { return [] }
    let text = try FileSystem.read(path)
    do throws(CertificateProblem) {
      return try parse(text, path)
    } catch {
      if error.isConvertible { throw error }
      throw CertificateProblem(
        error.sentence, hint: "delete it, and create it again with \(command)")
    }
  }
}
