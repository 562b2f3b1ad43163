import org.apache.spark.sql.SparkSession;

/** Reads the postings of an export with Spark, and prints their number, their sum, the largest amount and the last id. */
public final class Totals {
    private Totals() {}

    /** Takes the folder as its argument. */
    public static void main(final String[] args) {
        final SparkSession spark = SparkSession.builder().master("local[1]").config("spark.ui.enabled", false)
            .config("spark.sql.datetime.java8API.enabled", true)
            .config("spark.driver.bindAddress", "127.0.0.1").config("spark.driver.host", "127.0.0.1").getOrCreate();
        spark.read().parquet(args[0] + "/postings").createOrReplaceTempView("postings");
        spark.sql("""
            select book_date, count(*), sum(cast(amount as decimal(38, 0))), max(amount), max(transfer_id), max(user_data_64)
            from postings group by book_date order by book_date""")
            .collectAsList().forEach(row -> System.out.println(row.mkString(",")));
        spark.stop();
    }
}
