import MessageSchema
import Messages
import Testing

@testable import Console
@testable import Control

/// A field's flag, form row and facts follow from its comment and options in `proto/`.
@Suite struct DerivedFieldTests {
  /// No hand-written code in `Control` or `Console` names this field.
  @Test func plainFieldAppearsEverywhere() async throws {
    let (path, label) = ("wait_for_background", "Wait for background processes")
    let comment = "Wait for background processes to exit instead of killing them."
    let row = try #require(JobOptions.rows.first { $0.path == path })
    #expect(row.flag == "wait-for-background" && row.help == comment && row.group == .process)

    let job = try await FieldFlags<JobOptions>(typed: ["--wait-for-background"]).given.job([:])
    #expect(job == Job(waitForBackground: true))
    #expect(JobText.lines(job).contains("  wait for background processes  yes"))

    let field = try #require(JobEditor.fields(job).first { $0.name == path })
    #expect([field.label, field.hint, field.initial] == [label, comment, "true"])
    #expect(field.group == FieldGroup.process.title)
    #expect(job.derivedFacts.map(\.0) == [label])
  }

  /// The fields of a queue have no options for presentation, like a new field of a job.
  @Test(arguments: [
    ("depth_limit", "depth-limit", "Depth limit", String?.none),
    ("weights", "weights", "Weights", "no-weights"),
  ])
  func fieldWithoutOptionsGetsDefaults(
    _ path: String, _ flag: String, _ label: String, _ clearFlag: String?
  ) throws {
    let info = try #require(FieldInfo.all(of: Queue.typeName).first { $0.path == path })
    let row = FlagRow(info)
    #expect(row.flag == flag && row.clearFlag == clearFlag && row.group == .other)
    #expect(info.label == label && info.isEditable)
  }

  @Test func commentIsSplitIntoSummaryDefaultAndDetails() {
    let user = FieldInfo.job("user")
    #expect(user.defaultText == "the worker's user" && user.details.count == 1)
    #expect(user.help == "The user that the job runs as. Default: the worker's user.")
    #expect(FieldInfo.job("isolation").defaultChoice?.label == "No sandbox")
    #expect(FieldInfo.job("child_policy").defaultChoice == nil)
  }

  @Test func everyFieldHasACommentAndItsOwnFlagAndLabel() {
    #expect(FieldInfo.job.filter { !$0.summary.hasSuffix(".") }.map(\.path) == [])
    let flags = JobOptions.rows.map(\.flag) + JobOptions.rows.compactMap(\.clearFlag)
    #expect(Set(flags).count == flags.count)
    let labels = FieldInfo.job.filter(\.isEditable).map(\.label)
    #expect(Set(labels).count == labels.count)
  }
}
