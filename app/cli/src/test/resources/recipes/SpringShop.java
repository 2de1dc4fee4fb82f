import io.ticketing.lock.Locks;
import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import shop.Bank;

/** Wires the Spring recipe for one thread. {@code integrations/try} lets Spring Boot do that. */
record SpringShop(Bank bank, TransactionTemplate transactions) {
    /** The hook runs when a transaction has sent all its statements, and only its commit is missing. */
    static SpringShop open(Locks locks, Connection connection, Runnable beforeCommit) {
        return open(locks, new JdbcTemplate(new SingleConnectionDataSource(connection, true)), beforeCommit);
    }

    static SpringShop open(Locks locks, JdbcTemplate jdbc, Runnable beforeCommit) {
        DataSource source = jdbc.getDataSource();
        TransactionTemplate transactions = new TransactionTemplate(new DataSourceTransactionManager(source) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                beforeCommit.run();
                super.doCommit(status);
            }
        });
        return new SpringShop(new Bank(locks, JdbcClient.create(jdbc), transactions), transactions);
    }
}
