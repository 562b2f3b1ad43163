import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.sql.SparkSession;

/** Matches one book date of an export with a bill, and writes the differences as CSV files. */
public final class Match {
    private Match() {}

    /** Takes the query's file, the export's folder, the book date, the channel's account, the bill, and a new folder for the result. */
    public static void main(final String[] args) throws IOException {
        final SparkConf settings = new SparkConf().set("spark.sql.datetime.java8API.enabled", "true");
        if (!settings.contains("spark.master")) { // spark-submit sets it
            settings.setMaster("local[*]").set("spark.ui.enabled", "false").set("spark.sql.shuffle.partitions", "8")
                .set("spark.driver.bindAddress", "127.0.0.1").set("spark.driver.host", "127.0.0.1");
        }
        final SparkSession spark = SparkSession.builder().config(settings).getOrCreate();
        if (spark.read().parquet(args[1] + "/book_dates").where("book_date = '" + LocalDate.parse(args[2]) + "'").isEmpty()) {
            throw new IllegalArgumentException("the export lacks book date " + args[2] + "; run it first");
        }
        spark.read().parquet(args[1] + "/postings").createOrReplaceTempView("postings");
        final boolean hasHolds = !spark.read().parquet(args[1] + "/totals").where("table_name = 'hold_changes'").isEmpty();
        (hasHolds ? spark.read().parquet(args[1] + "/hold_changes") : spark.table("postings").limit(0))
            .createOrReplaceTempView("hold_changes");
        spark.read().schema("kind string, scope string, order_number string, refund_number string, amount long, status string")
            .option("header", true).option("enforceSchema", false).option("mode", "failfast").csv(args[4]).createOrReplaceTempView("bill");
        spark.sql(Files.readString(Path.of(args[0])), Map.of("date", LocalDate.parse(args[2]), "account", Long.parseLong(args[3])))
            .write().option("header", true).csv(args[5]);
        spark.stop();
    }
}
