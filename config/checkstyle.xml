<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Sizes, names and Javadoc. ${method.max} comes from the parent pom, which is more lenient to tests. -->
<module name="Checker">
    <property name="severity" value="error"/>
    <property name="charset" value="UTF-8"/>

    <module name="SuppressionSingleFilter">
        <property name="files" value="[/\\]src[/\\]test[/\\]"/>
        <property name="checks" value="MissingJavadocType|JavadocPackage|LineLength"/>
    </module>

    <module name="SuppressionSingleFilter">
        <property name="files" value="^(?!.*[/\\]src[/\\]main[/\\].*[/\\]engine[/\\]ledger[/\\])"/>
        <property name="checks" value="IllegalToken"/>
    </module>

    <!-- This package has its package-info.java in node/backoffice, beside its released type. -->
    <module name="SuppressionSingleFilter">
        <property name="files" value="[/\\]settlement[/\\].*[/\\]reconcile[/\\]\w+\.java$"/>
        <property name="checks" value="JavadocPackage"/>
    </module>

    <module name="LineLength">
        <property name="max" value="140"/>
        <property name="ignorePattern" value="^import |https?://"/>
    </module>
    <module name="FileTabCharacter"/>
    <module name="NewlineAtEndOfFile"/>
    <module name="JavadocPackage"/>
    <module name="RegexpSingleline">
        <property name="format" value="\s+$"/>
        <property name="message" value="Trailing space."/>
    </module>

    <module name="TreeWalker">
        <module name="MethodLength">
            <property name="max" value="${method.max}"/>
        </module>

        <!-- Names. A thing lives with its owner: no rooms called utils, and no Impl. -->
        <module name="PackageName">
            <property name="format" value="^(?!.*\.(utils?|common|helpers?|managers?|misc)(\.|$))io\.suanpan(\.[a-z][a-z0-9]*)*$"/>
        </module>
        <module name="TypeName">
            <property name="format" value="^(?!I[A-Z][a-z])(?!.*(Utils?|Common|Helper|Manager|Misc|Impl)$)[A-Z][a-zA-Z0-9]*$"/>
        </module>
        <module name="MethodName"/>
        <module name="ConstantName"/>
        <module name="StaticVariableName"/>
        <module name="MemberName"/>
        <module name="ParameterName"/>
        <module name="RecordComponentName"/>
        <module name="LambdaParameterName"/>
        <module name="LocalVariableName"/>
        <module name="LocalFinalVariableName"/>
        <module name="OuterTypeFilename"/>

        <!-- Javadoc. -->
        <module name="MissingJavadocType">
            <property name="scope" value="public"/>
        </module>
        <module name="InvalidJavadocPosition"/>
        <module name="MatchXpath">
            <property name="id" value="ClassCommentOpening"/>
            <property name="query" value="//(COMPILATION_UNIT|CLASS_DEF|INTERFACE_DEF|ENUM_DEF|RECORD_DEF|ANNOTATION_DEF)
                /(.|MODIFIERS|MODIFIERS/ANNOTATION)/BLOCK_COMMENT_BEGIN[COMMENT_CONTENT[matches(@text,
                '^\*(\*|\s|\\n)*((What|Where|Who|Which|When|How)(ever)?|Whose|Why|Whether)[^a-z]', 'i')]]"/>
            <message key="matchxpath.match"
                value="A class comment begins with a noun or verb that names the thing, not with What, Where, How, Who or Whether."/>
        </module>
        <module name="TodoComment">
            <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
        </module>

        <!-- The ledger takes no locks; everywhere else the filter above lets this pass. -->
        <module name="IllegalToken">
            <property name="tokens" value="LITERAL_SYNCHRONIZED"/>
        </module>

        <!-- What a reader trips over. -->
        <module name="AvoidStarImport"/>
        <module name="RedundantImport"/>
        <module name="UnusedImports"/>
        <module name="IllegalImport">
            <property name="illegalPkgs" value="sun, jdk.internal, java.util.logging"/>
        </module>
        <module name="NeedBraces"/>
        <module name="OneStatementPerLine"/>
        <module name="OneTopLevelClass"/>
        <module name="MultipleVariableDeclarations"/>
        <module name="ArrayTypeStyle"/>
        <module name="ModifierOrder"/>
        <module name="RedundantModifier"/>
        <module name="EmptyStatement"/>
        <module name="FallThrough"/>
        <module name="FinalClass"/>
        <module name="HideUtilityClassConstructor"/>
        <module name="UpperEll"/>
        <module name="NoFinalizer"/>
    </module>
</module>
