"""Event types, consumers, replay, delayed events and routes."""

from browser import ConsoleTest
from datacenter import next_week
from nodes import eventually
from playwright.sync_api import expect


class Events(ConsoleTest):
    def is_marked(self, label, value):
        expect(self.field(label)).to_have_attribute("aria-invalid", "true")
        expect(self.field(label)).to_have_value(value)

    def test_the_life_of_an_event_type(self):
        self.tolerate(400)
        self.open("/event-types/-/new")
        self.fill({"Name": "fan.*", "Owner": "cooling", "Schema of the payload": '{"type": 7}'})
        self.press("Create")
        self.is_marked("Schema of the payload", '{"type": 7}')
        self.unfold("Retention")
        self.fill({"Schema of the payload": '{"required": ["rpm"]}', "Keep events for": "2d"})
        self.press("Create")
        self.sees("cooling", "rpm", "for 2 d")
        self.press("Edit…")
        self.unfold("Retention")
        self.fill({"Most events": "500"})
        self.press("Save")
        self.sees("for 2 d, at most 500")
        self.open("/events/-/publish?name=fan.failed&payload={}")
        self.press("Publish")
        self.is_marked("Payload", "{}")
        self.open("/event-types")
        self.press("fan.*", "Delete…", "Delete")
        self.assertFalse(self.site.has("/eventTypes/fan.*"))

    def test_the_life_of_a_consumer(self):
        self.tolerate(400)
        offsets = self.site.publish("disk.added", 4)
        self.open("/consumers/-/new")
        self.fill({"Name": "disks", "Events": "disk.*", "Begin at offset": "1"})
        self.fill({"Filter": "payload.n >"})
        self.press("Create")
        self.is_marked("Filter", "payload.n >")
        self.fill({"Filter": "payload.n > 0"})
        self.press("Create")
        lag = self.main.locator(".figures dd").first
        expect(lag).to_have_text("3")
        self.press("Pause…")
        self.fill({"Why": "moving the database"})
        self.press("Pause")
        self.sees("PAUSED", "moving the database")
        self.press("Edit…")
        self.fill({"Events": "disk.added, tape.*"})
        self.press("Save")
        self.sees("disk.added, tape.* where payload.n > 0", "PAUSED")
        self.press("Resume", "Seek…")
        self.fill({"Continue at offset": "999999"})
        self.press("Move")
        self.is_marked("Continue at offset", "999999")
        self.fill({"Continue at offset": offsets[3]})
        self.press("Move")
        self.assertEqual([d["event"]["offset"] for d in self.site.fetch("disks")], offsets[3:])
        self.press("Delete…", "Delete")
        self.assertFalse(self.site.has("/consumers/disks"))

    def test_dead_letters_lead_from_the_overview_to_their_remedies(self):
        self.site.consumer("racks", "rack.*")
        offsets = self.site.publish("rack.moved", 3)
        self.site.give_up("racks", "no such room")
        self.open("/")
        expect(self.heading).to_have_text("1 consumer needs you")
        self.press("racks")
        self.press("Requeue…", within=self.row(f"#{offsets[1]}"))
        self.sees("1 dead letter")
        self.press("Requeue them")
        self.sees("SUCCEEDED")
        self.assertEqual([d["event"]["offset"] for d in self.site.fetch("racks")], offsets[1:2])
        self.press("racks", "Discard all…")
        self.sees("2 dead letters")
        self.press("Discard them")
        self.open("/")
        expect(self.heading).to_have_text("Nothing needs you")

    def test_replay_counts_and_leads_to_its_operation(self):
        self.site.publish("vm.created", 3)
        self.open("/modules/datacenter")
        self.sees("POST /api/v1/modules/datacenter/hooks/alerts")
        self.press("Replay…", within=self.row("register-dns"))
        self.sees("3 events")
        self.fill({"Filter": "payload.n >= 1"})
        self.sees("2 events", "--to job:register-dns")
        self.assertEqual(len(self.site.executions('job = "register-dns"')), 3)
        self.press("Replay them")
        self.sees("SUCCEEDED", "2 of 2")
        eventually("two more", lambda: len(self.site.executions('job = "register-dns"')) == 5)

    def test_a_filter_over_the_payload_also_holds_for_new_events(self):
        self.site.publish("door.opened", 3)
        self.open("/events?name=door.*&filter=payload.n+>")
        self.is_marked("Filter", "payload.n >")
        self.fill({"Filter": "payload.n > 1"})
        self.press("Filter")
        self.site.publish("door.closed", 4)
        expect(self.main.locator("tbody a")).to_have_text(["door.closed"] * 2 + ["door.opened"])

    def test_a_delayed_event_is_listed_and_cancelled(self):
        self.open("/events/-/publish?name=lease.ended")
        self.fill({"Not before": next_week()[:16]})
        self.press("Publish")
        self.sees("DELAYED")
        self.open("/events")
        self.press("Delayed 1")
        self.press("Cancel…", "Cancel it", within=self.row("lease.ended"))
        self.sees("No such event waits")
