import ArgumentParser
import Messages
import Testing
import Units

@testable import Console
@testable import Control

/// The console's form has every field of a job, and the command beside it does the same.
@Suite struct JobFormTests {
  private func posted(_ job: Job, _ typed: [String: String]) -> FormValues {
    FormValues(posting: typed, to: JobEditor.fields(job))
  }

  @Test func everyFieldIsSetShownAndSpeltAsAFlag() async throws {
    var update = try await JobUpdate.asyncParse(["j"])
    var allWords: [String] = []
    for leaf in EveryField.leaves(of: Job.self) where leaf.path != "name" {
      let (text, json) = EveryField.formSample(for: leaf)
      let stored = Job(
        name: "j", enabled: leaf.path != "enabled", masking: MaskingPolicy(defaults: false))
      let values = posted(stored, [leaf.path: text])
      try #require(values.changed == [leaf.path], "the form lacks \(leaf.path)")
      let job = try JobEditor.read(values, into: stored)
      #expect(try EveryField.value(at: leaf.path, in: job) == json, "\(leaf.path)")
      #expect(JobEditor.mask(values).contains(where: leaf.path.isOrIsIn))
      // The form indents JSON.
      let shown = JobEditor.fields(job).first { $0.name == leaf.path }?.initial
      #expect(shown?.filter { !$0.isWhitespace } == text)

      let line = JobEditor.command(CLICommand("job update", "j"), values).text
      let words = line.split(separator: " ").dropFirst(4).map { String($0.filter { $0 != "'" }) }
      #expect(line.hasPrefix("clusterctl job update j "))
      allWords += words
      update.settings = try FieldFlags(typed: words)
      #expect(update.settings.given.paths == [leaf.path], "\(line)")
      // The command names a file, which the person has to write.
      guard leaf.path != "payload_schema" else { continue }
      let sent = try #require(try await update.request(for: stored).job)
      #expect(try EveryField.value(at: leaf.path, in: sent) == json, "\(line)")
    }
    // The parser also refuses any word that the table does not know.
    let parsed = try await JobUpdate.asyncParse(["j"] + allWords)
    #expect(parsed.settings.given.paths.count == EveryField.leaves(of: Job.self).count - 1)
  }

  @Test(arguments: [("", "unset-"), ("false", "no-")])
  func anOptionalSwitchHasThreeStates(typed: String, prefix: String) throws {
    let stored = Job(name: "j", mayMove: true)
    let values = posted(stored, ["may_move": typed])
    #expect(
      try JobEditor.read(values, into: stored)
        == Job(name: "j", mayMove: Bool(typed)))
    let line = JobEditor.command(CLICommand("job update", "j"), values).text
    #expect(line == "clusterctl job update j --\(prefix)may-move")
  }

  @Test func everyFieldIsExported() throws {
    for leaf in EveryField.leaves(of: Job.self) where !["name", "schedule"].contains(leaf.path) {
      let text = leaf.field.kind == .duration ? "1m500ms" : EveryField.formSample(for: leaf).text
      let stored = Job(name: "j", handler: "h")
      let job = try JobEditor.read(posted(stored, [leaf.path: text]), into: stored)
      let file = try FileObject(file: "j.json", text: Bytes(PortableJob(job, []).file().utf8))
      // In a file, a target without a mode would select many hosts, so the export states the mode.
      var expected = job
      if job.target?.mode == .unspecified { expected.target?.mode = .one }
      #expect(try JobFile.jobs(in: file).map(\.job) == [expected], "\(leaf.path)")
    }
  }

  @Test func everySettingHasAField() throws {
    let fields = SettingsPages.rows.map { $0.field(Settings()) }
    for leaf in MessageType(Settings.self).leaves {
      let (text, json) = EveryField.sample(for: leaf)
      let settings = try SettingsPages.read(FormValues(posting: [leaf.path: text], to: fields))
      #expect(try EveryField.value(at: leaf.path, in: settings) == json, "\(leaf.path)")
    }
  }

  @Test func jitterStaysUnlessItIsChanged() throws {
    let stored = Job(name: "j", retry: RetryPolicy(retries: 3))
    let delayed = try JobEditor.read(posted(stored, ["retry.delay": "2s"]), into: stored)
    #expect(delayed.retry == RetryPolicy(retries: 3, delay: .seconds(2), jitterPercent: 20))
    let exact = try JobEditor.read(posted(stored, ["retry.jitter_percent": "0"]), into: stored)
    #expect(exact.retry == RetryPolicy(retries: 3, backoff: .exponential))
    let later = try JobEditor.read(posted(exact, ["retry.delay": "2s"]), into: exact)
    #expect(later.retry?.jitterPercent == 0)
  }
}
