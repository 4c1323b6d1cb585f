"""The words of the estate: what its modules deal with, and how their jobs fail."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Module:
    name: str
    description: str
    zone: str
    host: str
    # Each of nine subjects has a job for each of five verbs, from the most frequent to the rarest.
    subjects: str
    verbs: str
    # A nightly job publishes the first event. Its first listener publishes the second.
    events: tuple[str, str]
    listeners: str
    # A nightly command, and one that is run by hand.
    commands: dict[str, str]


MODULES = [
    Module(
        "billing", "Invoices, payments and the ledger", "Europe/Berlin", "app1",
        "payment invoice ledger refund fx-rate subscription vat payout credit-note",
        "sync export reconcile report archive",
        ("billing.day.closed", "billing.invoices.sent"),
        "send-invoices update-revenue start-dunning",
        {"sepa-upload": "sftp -b /etc/billing/sepa.batch bank", "close-year": "ledger close --year"},
    ),
    Module(
        "shop", "The catalogue and orders of the web shop", "Europe/Berlin", "app1",
        "order cart product price voucher review wishlist category gift-card",
        "sync reindex validate report purge",
        ("shop.orders.indexed", "shop.feed.built"),
        "build-feed warm-cache ping-marketplaces",
        {"sitemap": "shopctl sitemap --gzip", "flush-cdn": "shopctl cdn flush --all"},
    ),
    Module(
        "analytics", "The warehouse and its dashboards", "UTC", "etl1",
        "clickstream funnel cohort churn attribution session margin experiment traffic",
        "ingest aggregate validate report archive",
        ("analytics.day.loaded", "analytics.marts.built"),
        "build-marts score-customers refresh-dashboards",
        {"dbt-run": "dbt run --target prod", "rebuild-warehouse": "dbt run --full-refresh"},
    ),
    Module(
        "crm", "Customers and sales", "America/New_York", "etl1",
        "lead contact account deal quote contract trial territory consent",
        "sync export deduplicate report purge",
        ("crm.leads.exported", "crm.leads.assigned"),
        "assign-leads enrich-leads notify-sales",
        {"call-lists": "crm lists --tomorrow", "merge-tenants": "crm merge --confirm"},
    ),
    Module(
        "databases", "Backups and maintenance of PostgreSQL", "UTC", "db1",
        "shop-db billing-db crm-db auth-db stock-db wiki-db mail-db hr-db tickets-db",
        "probe backup vacuum restore-test reindex",
        ("databases.backup.written", "databases.backup.verified"),
        "verify-backup refresh-staging copy-offsite",
        {"dump-roles": "pg_dumpall --roles-only -f /backup/roles.sql", "write-tape": "amdump weekly"},
    ),
    Module(
        "infra", "Hosts and the network", "UTC", "db1",
        "dns dhcp vm switch firewall load-balancer storage mirror vpn",
        "probe backup audit report cleanup",
        ("infra.config.saved", "infra.drift.found"),
        "find-drift update-cmdb open-ticket",
        {"rotate-logs": "logrotate /etc/logrotate.conf", "scrub-pool": "zpool scrub -w archive"},
    ),
    Module(
        "logistics", "Stock and shipping", "Asia/Tokyo", "app2",
        "shipment stock carrier return customs supplier pallet tariff delivery",
        "sync export reconcile report archive",
        ("logistics.shipments.listed", "logistics.routes.planned"),
        "plan-routes print-labels book-trucks",
        {"edi-transfer": "edi send --all", "count-stock": "wms count --site osaka"},
    ),
    Module(
        "marketing", "Campaigns and mail", "America/Los_Angeles", "app2",
        "campaign newsletter bounce audience ad-spend referral survey affiliate webinar",
        "ingest aggregate validate report purge",
        ("marketing.results.ready", "marketing.budget.moved"),
        "move-budget rank-creatives update-bids",
        {"send-digest": "mailer digest --daily", "import-fair-leads": "mailer import /srv/fair.csv"},
    ),
    Module(
        "people", "Staff and payroll", "Asia/Kolkata", "ops1",
        "timesheet payroll absence expense applicant shift benefit training badge",
        "sync export validate report archive",
        ("people.hours.exported", "people.overtime.computed"),
        "compute-overtime remind-managers post-accruals",
        {"org-chart": "hr chart --publish", "tax-forms": "hr forms --year last"},
    ),
    Module(
        "security", "Keys, access and scans", "Europe/Berlin", "ops1",
        "login certificate ssh-key image dependency ldap api-token bucket endpoint",
        "ingest scan audit report cleanup",
        ("security.scan.finished", "security.findings.rated"),
        "rate-findings update-blocklist page-on-call",
        {"renew-tls": "certbot renew --quiet", "lock-leavers": "idm lock --left"},
    ),
]  # fmt: skip

VERBS = {
    "sync": "Fetches {} changes from the system of record",
    "ingest": "Loads new {} records",
    "probe": "Checks that {} responds in time",
    "export": "Writes the day's {} records to /export",
    "reindex": "Rebuilds the {} indexes",
    "aggregate": "Aggregates {} data by day and country",
    "backup": "Saves {} to the backup store",
    "scan": "Looks for {} risks",
    "reconcile": "Compares {} totals with the partners' statements",
    "validate": "Checks {} data for gaps and inconsistencies",
    "deduplicate": "Merges duplicate {} records",
    "vacuum": "Reclaims dead rows in {}",
    "audit": "Compares {} settings with the policy",
    "report": "Emails the {} report to its owners",
    "restore-test": "Restores the newest backup of {} on a spare host",
    "archive": "Moves old {} records to cold storage",
    "purge": "Deletes {} records that are past their retention",
    "cleanup": "Removes unused {} entries",
}

ERRORS = [
    "write /export/{}.csv: disk quota exceeded",
    "connection to db2.example.org:5432 refused",
    "GET https://partner.example.com/v2/{}: 503 Service Unavailable",
    "KeyError: 'currency' in row 18204",
    "certificate of sftp.example.net has expired",
    "deadlock detected while updating the checkpoint of {}",
    'password authentication failed for user "batch"',
    "totals differ: 48,211.90 here, 48,112.90 at the source",
    "429 Too Many Requests: daily quota exhausted",
    "open /srv/{}/state.json: permission denied",
    'column "region_id" does not exist',
]
