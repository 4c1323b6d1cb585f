import Files
import Units

/// A file that `cert init` has made. Where certificates are made, a damaged one need not be copied
/// from elsewhere.
enum MadeFile {
  /// The certificates or keys in the file; none if it is missing.
  ///
  /// - Parameters:
  ///   - parse: gets the file's content, and its name for errors.
  ///   - command: makes the file if it is missing.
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
      throw CertificateProblem(error.sentence, hint: "delete it, and make it again: \(command)")
    }
  }
}
