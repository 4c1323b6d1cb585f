internal import Certificates

extension Problem {
  init(_ problem: CertificateProblem, status: ExitStatus) {
    self.init(problem.sentence, hint: problem.hint, status: status)
  }
}

/// Runs `body`, and converts a certificate error into the command's message and exit status.
func withCertificates<Value>(
  status: ExitStatus = .data, _ body: () throws(CertificateProblem) -> Value
) throws(Problem) -> Value {
  do throws(CertificateProblem) {
    return try body()
  } catch {
    throw Problem(error, status: status)
  }
}
