import Gateway
import Messages
import Units

/// A secret that is entered in a job's form and created together with the job.
struct NewSecret: Sendable {
  private static let (nameField, valueField) = ("new_secret.name", "new_secret.value")

  static let fields = [
    Field(
      nameField, "Secret name", hint: "The job receives a secret named db/password in $DB_PASSWORD."
    ),
    Field(valueField, "Secret value", .secret, hint: "A single line, which is never shown again."),
  ].map { $0.under("Create a secret") }

  private let secret: Secret

  init?(_ values: FormValues) {
    var secret = Secret(name: values.text(Self.nameField), value: values.password(Self.valueField))
    guard secret != Secret() else { return nil }
    secret.modules = values.list("module")
    self.secret = secret
  }

  var name: String { secret.name }

  var command: CLICommand { CLICommand("secret set", name).options("module", secret.modules) }

  var audience: String { secret.modules.first.map { "jobs of \($0)" } ?? "all jobs" }

  /// Returns a reference such as `db/password=DB_PASSWORD`.
  static func reference(to name: String) -> String {
    let variable = String(name.uppercased().map { $0.isLetter || $0.isNumber ? $0 : "_" })
    let isTaken = variable.first?.isNumber == true || variable.hasPrefix("CARILLON_")
    return "\(name)=\(isTaken ? "SECRET_" : "")\(variable)"
  }

  /// Validates the secret. A name that already exists is left for `create` to report, because only
  /// `create` can recognize a resubmitted form.
  func check(_ context: RequestContext) async throws {
    var unbound = secret
    // An invalid module is reported by the validation of the job.
    unbound.modules = []
    do {
      let _: Secret = try await context.node.write(
        Methods.SecretService.createSecret, CreateSecretRequest(secret: unbound, validateOnly: true)
      )
    } catch let problem as HTTPProblem {
      if problem.failure.code != .alreadyExists { throw Self.placed(problem) }
    }
  }

  func create(_ context: RequestContext) async throws -> Secret {
    do {
      return try await context.write(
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
  /// Returns the same error, attached to the given form field.
  func at(_ field: String) -> HTTPProblem {
    var moved = failure
    let text = failure.violations.first?.description ?? failure.message
    if !failure.violations.isEmpty { moved.message = "\(field): \(text)" }
    moved.violations = [FieldViolation(field: field, description: text)]
    return HTTPProblem(status, moved)
  }
}
