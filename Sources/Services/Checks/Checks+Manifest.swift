internal import Cron
internal import Messages
internal import StateMachine
internal import Units

extension Checks {
  /// Finds every mistake of a manifest, with its place in the text.
  func problems(of manifest: Bytes) -> ValidateManifestResponse {
    typealias Problem = ValidateManifestResponse.Problem
    var response = ValidateManifestResponse()
    func add(_ pointer: String, _ reason: Reason, _ message: String) {
      let place = JSONPosition(of: pointer, in: manifest)
      response.problems.append(
        Problem(
          path: pointer, line: UInt32(clamping: place.line), column: UInt32(clamping: place.column),
          reason: reason.rawValue, message: message))
    }
    let tree: JSON
    do throws(JSON.SyntaxError) {
      tree = try JSON(parsing: manifest)
    } catch {
      response.problems = [
        Problem(
          line: UInt32(clamping: error.line), column: UInt32(clamping: error.column),
          reason: Reason.jsonSyntax.rawValue, message: error.what)
      ]
      return response
    }
    // Report these alone, because the other messages would quote the NUL characters.
    for place in Checks.pointersToNUL(in: tree).prefix(ManifestCheck.most) {
      add(place, .fieldInvalid, Checks.nulMessage)
    }
    guard response.problems.isEmpty else { return response }
    let check = ManifestCheck(manifest, at: version)
    for refusal in check.refusals {
      add(ManifestCheck.pointer(refusal), refusal.reason, refusal.sentence)
    }
    if case .array(let handlers) = tree["capabilities"]?["jobs"]?["handlers"] {
      for (place, handler) in handlers.prefix(ManifestCheck.most).enumerated() {
        guard let text = handler["schedule"]?.text, !text.isEmpty else { continue }
        let path = "/capabilities/jobs/handlers/\(place)"
        do throws(Failure) {
          _ = try recurrence(text, anchor: .epoch, at: "schedule")
        } catch {
          add("\(path)/schedule", error.reason, error.message)
        }
        do throws(Failure) {
          _ = try zone(handler["timezone"]?.text ?? "", at: "timezone")
        } catch {
          add("\(path)/timezone", error.reason, error.message)
        }
      }
    }
    if response.problems.isEmpty { response.module = check.module }
    return response
  }
}
