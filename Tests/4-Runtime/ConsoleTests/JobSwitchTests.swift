import Messages
import Testing

@testable import Console

/// The switches of a job's form, which a job may state or leave to their defaults.
@Suite struct JobSwitchTests {
  @Test(arguments: [
    ("stop_on_error", "yes"), ("ssh_hosts", "yes"), ("await_work", "yes"), ("may_move", "no"),
    ("include_parts", "no"),
  ])
  func anUnsetSwitchShowsItsDefault(path: String, word: String) throws {
    let field = try #require(JobEditor.fields(Job()).first { $0.name == path })
    var chosen: String?
    if case .choice(let options) = field.kind {
      chosen = options.first { $0.value == field.initial }?.label
    }
    #expect(chosen == "Default (\(word))")
  }

  @Test func anEditWritesOnlyTheSwitchThatTheUserChanged() throws {
    var job = Job(name: "migrated")
    (job.mayMove, job.stopOnError, job.sshHosts) = (true, false, false)
    let values = FormTests.posted(shown: JobEditor.fields(job), typed: ["ssh_hosts": "true"])
    #expect(JobEditor.mask(values) == ["ssh_hosts"])
    let saved = try JobEditor.read(values, into: job)
    #expect(saved.mayMove == true && saved.stopOnError == false && saved.sshHosts == true)
  }
}
