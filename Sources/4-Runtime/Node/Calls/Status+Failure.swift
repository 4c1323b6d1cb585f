public import GRPC
public import Messages

extension Status {
  /// Converts a failure to a gRPC status: code, message, and `google.rpc.Status` with its details.
  public init(_ failure: Failure) {
    self.init(
      Code(rawValue: failure.code.rawValue) ?? .unknown, failure.message,
      details: failure.statusDetails)
  }
}

extension Failure {
  /// Converts the status that another node returned.
  init(_ status: Status) {
    self.init(
      code: StatusCode(rawValue: status.code.rawValue) ?? .unknown, message: status.message,
      details: status.details.isEmpty ? nil : status.details)
  }
}
