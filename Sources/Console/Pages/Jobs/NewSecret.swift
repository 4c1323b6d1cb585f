import Gateway
import Messages
import Units

/// A secret that is typed into a job's form, and created with the job.
struct NewSecret: Sendable {
  private static let (nameField, valueField) = ("new_secret.name", "new_secret.value")

  static let fields = [
    Field(nameField, "Its name", hint: "The job finds db/password in $DB_PASSWORD."),
    Field(valueField, "Its value", .secret, hint: "One line, which is never shown again."),
  ].map { $0.under("A new secret") }

  private let secret: Secret

  init?(_ values: FormValues) {
    var secret = Secret(name: values.text(Self.nameField), value: values.bytes(Self.valueField))
    guard secret != Secret() else { return nil }
    secret.modules = values.list("module")
    self.secret = secret
  }

  var name: String { secret.name }

  var command: CLICommand { CLICommand("secret set", name).options("module", secret.modules) }

  var audience: String { secret.modules.first.map { "the jobs of \($0)" } ?? "every job" }

  /// `db/password=DB_PASSWORD`.
  static func reference(to name: String) -> String {
    let variable = String(name.uppercased().map { $0.isLetter || $0.isNumber ? $0 : "_" })
    let isTaken = variable.first?.isNumber == true || variable.hasPrefix("CARILLON_")
    return "\(name)=\(isTaken ? "SECRET_" : "")\(variable)"
  }

  /// Leaves a name that exists to `create`, which recognizes a repeated form.
  func check(_ visit: RequestContext) async throws {
    var unbound = secret
    // A wrong module is the job's refusal.
    unbound.modules = []
    do {
      let _: Secret = try await visit.node.write(
        Methods.SecretService.createSecret, CreateSecretRequest(secret: unbound, validateOnly: true)
      )
    } catch let problem as HTTPProblem {
      if problem.failure.code != .alreadyExists { throw Self.placed(problem) }
    }
  }

  func create(_ visit: RequestContext) async throws -> Secret {
    do {
      return try await visit.write(
        Methods.SecretService.createSecret, CreateSecretRequest(secret: secret))
    } catch let problem as HTTPProblem {
      throw Self.placed(problem)
    }
  }

  private static func placed(_ problem: HTTPProblem) -> HTTPProblem {
    let isValue = problem.failure.violations.contains { $0.field.hasSuffix("value") }
    return problem.at("job." + (isValue ? valueField : nameField))
  }
}

extension HTTPProblem {
  /// The same refusal, shown at this field of a form.
  func at(_ field: String) -> HTTPProblem {
    var moved = failure
    let text = failure.violations.first?.description ?? failure.message
    moved.violations = [FieldViolation(field: field, description: text)]
    return HTTPProblem(status, moved)
  }
}
