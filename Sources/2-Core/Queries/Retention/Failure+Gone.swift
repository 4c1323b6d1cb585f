import Messages
import Units

extension Failure {
  /// Returns a NOT_FOUND error for an id that may once have named an execution or an event. No
  /// record remains that could show whether it did.
  static func gone(_ kind: String, _ id: RecordID) -> Failure {
    var failure = Failure.notFound(kind, id.text)
    failure.message += ": retention may have removed it, or your role may not cover it"
    return failure
  }
}
