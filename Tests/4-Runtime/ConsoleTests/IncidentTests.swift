import Messages
import Testing
import Units

@testable import Console

struct IncidentTests {
  @Test func anIncidentCountsTheJobsThatItDoesNotName() {
    let incident = Incident(jobs: (1...100).map { "j\($0)" }, jobCount: 200)
    #expect(IncidentPages.affectedJobs(of: incident).string.hasSuffix("j5</a> and 195 more jobs"))
  }

  @Test func aWithheldHeartbeatIsShownInsteadOfAnEarlierError() {
    var settings = NoticeSettings()
    #expect(settings.heartbeatStatus.string.hasPrefix("No heartbeat is set up"))
    (settings.heartbeatUrlSecret, settings.heartbeatError) = ("beat", "status 404")
    #expect(settings.heartbeatStatus.string.contains("failed: status 404"))
    settings.heartbeatWithheldReason = "disk space is low"
    #expect(settings.heartbeatStatus.string.contains("withheld because disk space is low"))
  }

  @Test func theOperatorsAreTheChannelsForAllJobsUnlessTheyAreNamed() {
    let channels = [NoticeChannel(name: "dba"), NoticeChannel(name: "ops", allJobs: true)]
    #expect(NoticeSettings().operatorsText(channels: [channels[0]]).hasPrefix("None"))
    #expect(NoticeSettings().operatorsText(channels: channels).hasPrefix("ops ("))
    #expect(NoticeSettings(operators: ["dba"]).operatorsText(channels: channels) == "dba")
  }

  @Test(arguments: [("true", "--permanent"), ("", "--until 2027-03-28T06:00:00Z")])
  func aPermanentStopIgnoresTheSuggestedEnd(checkbox: String, option: String) {
    var input = Parameters()
    input.set("until_time", "2027-03-28T06:00")
    input.set("permanent", checkbox)
    let values = FormValues(fields: [.permanent], input: input, isPosted: true)
    #expect(
      CLICommand("queue pause", "q").stopOptions(values).text
        == "clusterctl queue pause q \(option)")
  }
}
