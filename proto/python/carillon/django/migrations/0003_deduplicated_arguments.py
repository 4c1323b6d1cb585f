from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("carillon", "0002_deduplicatedtask")]
    operations = [
        migrations.AddField("DeduplicatedTask", "payload", models.BinaryField(null=True)),
        migrations.AddField("DeduplicatedTask", "was_dropped", models.BooleanField(null=True)),
    ]
