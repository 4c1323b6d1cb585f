/// An error for received bytes that do not match their checksum, or have none. A handler below the
/// connection's handler fires it into the pipeline, which ends the connection with
/// `Connection.End.altered`.
public struct AlteredBytes: Error, CustomStringConvertible {
  public static let text =
    """
    received bytes do not match their checksum: they were altered in transit, or sent by \
    another release
    """

  public init() {}

  public var description: String { AlteredBytes.text }
}
